// Describes the current user, who in a CI container may have no entry in /etc/passwd.
import { userInfo } from 'node:os'

/** Without an entry, the name is the user id, and the home folder is `/`, as Docker sets it. */
export function userAccount(): { username: string; homedir: string } {
  try {
    return userInfo()
  } catch {
    return { username: `uid-${process.getuid?.()}`, homedir: '/' }
  }
}
