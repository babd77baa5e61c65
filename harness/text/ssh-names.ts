// The patterns of the names that `ssh` takes.

// No name starts with a dash, and none has a character that the shell of a ProxyCommand would interpret.
const host = String.raw`[\w:][\w.:-]*`
const user = String.raw`\w[\w.@-]*`
export const hop = String.raw`(?:(${user})@)?(?:\[([\w.:]+)\]|(\w[\w.-]*))(?::(\d+))?`

export const hostPattern = new RegExp(`^${host}$`)
export const userPattern = new RegExp(`^${user}$`)
/** The value of `ssh -J`: `[USER@]HOST[:PORT]`, or several with commas between them. */
export const jumpPattern = new RegExp(`^${hop}(?:,${hop})*$`)
