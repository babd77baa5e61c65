// Lets a client command leave a line for later ones, such as the last primary, which a driver would keep in memory.
import type { CommandExit } from '../../host/commands.ts'

const memoLine = /^HAYWIRE_MEMO=(.*)\n?/gm

const memos = new WeakMap<object, string>()

export function memoOf(commands: object): string {
  return memos.get(commands) ?? ''
}

/** Keeps the last memo in this output. Returns whether it has one. */
export function takeMemo(commands: object, printed: string): boolean {
  const memo = [...printed.matchAll(memoLine)].at(-1)?.[1]
  if (memo !== undefined) memos.set(commands, memo)
  return memo !== undefined
}

/** Gives `run` the memo of `commands`, and takes a new one out of what it printed. */
export async function withMemo(commands: object, run: (memo: string) => Promise<CommandExit>): Promise<CommandExit> {
  const ended = await run(memoOf(commands))
  if (!takeMemo(commands, ended.printed)) return ended
  return { ...ended, printed: ended.printed.replaceAll(memoLine, '').trim() }
}
