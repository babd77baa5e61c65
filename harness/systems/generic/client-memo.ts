// Lets a client command leave a line for later ones, such as the last primary, which a driver would keep in memory.
import type { CommandExit } from '../../host/commands.ts'

const memoLine = /^HAYWIRE_MEMO=(.*)\n?/gm

const memos = new WeakMap<object, string>()

/** Gives `run` the memo of `commands`, and takes a new one out of what it printed. */
export async function withMemo(commands: object, run: (memo: string) => Promise<CommandExit>): Promise<CommandExit> {
  const ended = await run(memos.get(commands) ?? '')
  const memo = [...ended.printed.matchAll(memoLine)].at(-1)?.[1]
  if (memo === undefined) return ended
  memos.set(commands, memo)
  return { ...ended, printed: ended.printed.replaceAll(memoLine, '').trim() }
}
