// Runs commands in the client container. They share one connection, because a `docker exec` for each write is slow.
import { quote } from '../../access.ts'
import { untilExit, type CommandExit, type CommandLimits } from '../../host/commands.ts'
import type { ContainerAccess } from '../../target/target.ts'
import { messageOf } from '../../text/error-text.ts'
import { exporting } from '../../user-environment.ts'
import type { Channel, Transport } from '../transport.ts'
import { ContainerTransport } from './transport.ts'

type Options = CommandLimits & { env: Record<string, string> }

const connections = new Map<string, { transport: Transport; running: Set<Promise<unknown>> }>()

export function runInClient(client: ContainerAccess, command: string, options: Options): Promise<CommandExit> {
  const connection = connections.get(client.id) ?? {
    transport: new ContainerTransport('client', client),
    running: new Set<Promise<unknown>>(),
  }
  connections.set(client.id, connection)
  const ended = runOver(connection.transport, command, options)
  connection.running.add(ended)
  return ended.finally(() => connection.running.delete(ended))
}

/** Running commands finish first, and a later one connects again. */
export function disconnectClient({ id }: ContainerAccess): void {
  const connection = connections.get(id)
  connections.delete(id)
  if (connection) void Promise.allSettled(connection.running).then(() => connection.transport.close())
}

/** The command's process group is killed when its input closes: at a timeout, and if Haywire dies. */
async function runOver(transport: Transport, command: string, { env, ...limits }: Options): Promise<CommandExit> {
  const stdin = exporting(env)
  // `read` takes a system call for each byte, which costs more than most commands. GNU's `head` leaves the rest unread.
  const readEnv = `haywire_env=$(head -c ${Buffer.byteLength(stdin)}); eval "\${haywire_env:-exit 125}"`
  const script = limits.pipes
    ? `{ cat; kill -KILL 0; } | { sh -c ${quote(command)}; kill -KILL 0; }`
    : `exec 3<&0; { read -r _ <&3; kill -KILL 0; } >/dev/null 2>&1 &
sh -c ${quote(command)} </dev/null 3<&-; code=$?; kill $!; exit $code`
  let channel: Channel
  try {
    channel = await transport.channel(`${readEnv}\n${script}`, {
      signal: limits.signal ?? new AbortController().signal,
    })
  } catch (error) {
    return { code: null, stdout: '', printed: '', cutShort: messageOf(error) }
  }
  channel.write(stdin)
  return untilExit(
    {
      events: channel,
      stdout: channel,
      stderr: channel.stderr,
      write: input => channel.write(input),
      kill: () => channel.close(),
    },
    limits,
  )
}
