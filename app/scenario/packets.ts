// Captures packets on the clients' network during a scenario, and keeps them as evidence unless it passes.
import { messageOf } from '../../harness/text/error-text.ts'
import type { Access } from '../../harness/access.ts'
import type { HistoryWriter } from '../../harness/history/history.ts'
import { message } from '../../harness/message.ts'
import { PacketCapture } from '../../harness/probes/packet-capture.ts'
import type { Story } from '../../harness/scenario/steps/story.ts'

const title = message('step.packets-of-clients-network', 'packet capture on the client network')

export class Packets {
  /** the capture, or why there is none */
  readonly #capture: PacketCapture | string

  private constructor(capture: PacketCapture | string) {
    this.#capture = capture
  }

  /** Never rejects: a failure is reported only when the capture is needed. */
  static async start(parts: { access: Access; run: string; signal: AbortSignal }): Promise<Packets> {
    const capture = await PacketCapture.start(parts).catch((error: unknown) => messageOf(error))
    return new Packets(capture ?? 'the target has no `client` machine to capture on')
  }

  /** Saves the capture with the scenario's other evidence. */
  async keep({
    scenario,
    endedAt,
    story,
    history,
    signal,
  }: {
    scenario: string
    endedAt: number
    story: Story
    history: HistoryWriter
    signal: AbortSignal
  }): Promise<void> {
    const step = {
      t: endedAt,
      type: 'step' as const,
      step: `${scenario}#packets`,
      phase: 'end' as const,
      stage: 'judge' as const,
      title,
    }
    try {
      if (typeof this.#capture === 'string') throw new Error(this.#capture)
      const evidence = (await this.#capture.fetch(signal)).map(part =>
        story.keep(title, part, 'application/vnd.tcpdump.pcap', 'pcap'),
      )
      history.append({ ...step, observed: 'kept', evidence })
    } catch (cause) {
      history.append({ ...step, observed: `not saved: ${messageOf(cause)}` })
    }
  }

  [Symbol.dispose](): void {
    if (typeof this.#capture !== 'string') this.#capture.stop()
  }
}
