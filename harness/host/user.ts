// Describes the current user, who in a CI container may have neither an entry in /etc/passwd nor `HOME`.
import { userInfo } from 'node:os'

/** Without an entry, the name is the user id, and the home folder is `/`, as Docker sets it. */
export function userAccount(): { username: string; homedir: string } {
  try {
    return userInfo()
  } catch {
    return { username: `uid-${process.getuid?.()}`, homedir: '/' }
  }
}

export function homeFolder(): string {
  return process.env.HOME || userAccount().homedir
}
