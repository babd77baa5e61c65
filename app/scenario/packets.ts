// The packets of the clients' network during a scenario: kept as evidence where it did not pass.
import { messageOf } from '../../harness/text/error-text.ts'
import type { Access } from '../../harness/access.ts'
import type { HistoryWriter } from '../../harness/history/history.ts'
import { message } from '../../harness/message.ts'
import { PacketCapture } from '../../harness/probes/packet-capture.ts'
import type { Story } from '../../harness/steps/story.ts'

const title = message('step.packets-of-clients-network', "packets of the clients' network")

export class Packets {
  /** or why there are none */
  readonly #capture: PacketCapture | string

  private constructor(capture: PacketCapture | string) {
    this.#capture = capture
  }

  /** Never rejects: why there are none is said once somebody would need them. */
  static async start(parts: { access: Access; run: string; signal: AbortSignal }): Promise<Packets> {
    const capture = await PacketCapture.start(parts).catch((error: unknown) => messageOf(error))
    return new Packets(capture ?? 'the target has no client to write them down')
  }

  /** Puts them beside the scenario's other evidence, as of its end. */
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
      history.append({ ...step, observed: `none were kept: ${messageOf(cause)}` })
    }
  }

  [Symbol.dispose](): void {
    if (typeof this.#capture !== 'string') this.#capture.stop()
  }
}
