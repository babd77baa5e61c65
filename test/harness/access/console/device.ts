// A console in memory that reads key by key, and the judged answers of sources that are read from it.
import { Duplex, PassThrough } from 'node:stream'
import type { Access } from '../../../../harness/access.ts'
import { Dialogue } from '../../../../harness/access/console/dialogue.ts'
import { answerIn } from '../../../../harness/sources/judge.ts'
import { readVerbatim } from '../../../../harness/sources/read-console.ts'
import type { Source } from '../../../../harness/target/keys/source.ts'
import type { NodeConsole } from '../../../../harness/target/target.ts'
import { targetWith } from '../../systems/generic/appliances/appliance.ts'

/** Text to print, a pause in ms, input to wait for, or the next prompt. */
export type Step = string | Buffer | number | { reads: 'key' | 'line' } | { prompt: string }
export const key: Step = { reads: 'key' }
export const line: Step = { reads: 'line' }
export const backspace = '\x7f'

export interface Behaviour {
  greeting?: Step[]
  prompt?: string
  /** what it shows of a command, with the line break */
  echo?: (command: string) => string
  commands: Record<string, Step[]>
  console?: Partial<NodeConsole>
}

export interface Device {
  /** all keys, with one character for each byte */
  typed: string
  sessions: number
  access: Access
  read(source: Source, isAction?: boolean): Promise<{ answer: boolean | null; problem?: string; text: string }>
}

const target = targetWith([{ ssh: 'admin@127.0.0.1', console: { prompt: '#' } }])

export function deviceWith(behaviour: Behaviour): Device {
  const node = { ...target.nodes[0]!, console: { prompt: '#', ...behaviour.console } }
  const channel = async () => {
    device.sessions += 1
    const keys = new PassThrough({ objectMode: true })
    const stream = new Duplex({
      read: () => undefined,
      write(bytes: Buffer, _, done) {
        device.typed += bytes.toString('latin1')
        for (const one of bytes.toString('latin1')) keys.write(one)
        done()
      },
    })
    void converse(behaviour, keys[Symbol.asyncIterator](), stream)
    return Object.assign(stream, { stderr: new PassThrough(), close: () => void stream.destroy() })
  }
  const dialogue = new Dialogue({ name: 'fw', channel, close: () => undefined }, node.console)
  const access = { target, console: () => dialogue } as unknown as Access
  const device: Device = {
    typed: '',
    sessions: 0,
    access,
    async read(source, isAction) {
      const limits = { signal: new AbortController().signal, limitS: 30, isAction }
      const output = await readVerbatim(source, { node }, access, limits)
      return {
        ...answerIn(source, output, { place: { node }, shown: output.text, nodes: [node] }),
        text: output.text.trim(),
      }
    },
  }
  return device
}

async function converse(behaviour: Behaviour, keys: AsyncIterator<string>, stream: Duplex): Promise<void> {
  const { greeting = [], commands, echo = command => `${command}\n` } = behaviour
  let { prompt = 'fw# ' } = behaviour
  const show = (text: string): boolean => stream.push(text.replaceAll('\n', '\r\n'))
  const readLine = async (echoes: boolean, typed = ''): Promise<string> => {
    const { value } = await keys.next()
    if (echoes) show(value === '\r' ? '\n' : value === backspace ? '\b \b' : value)
    return value === '\r' ? typed : readLine(echoes, value === backspace ? typed.slice(0, -1) : typed + value)
  }
  for (let steps = greeting; ;) {
    for (const step of steps)
      if (typeof step === 'string') show(step)
      else if (typeof step === 'number') await new Promise(resolve => setTimeout(resolve, step))
      else if (Buffer.isBuffer(step)) stream.push(step)
      else if ('prompt' in step) prompt = step.prompt
      else await (step.reads === 'key' ? keys.next() : readLine(true))
    show(prompt)
    const command = await readLine(false)
    steps = [echo(command), ...(commands[command] ?? ['% Unknown command\n'])]
  }
}
