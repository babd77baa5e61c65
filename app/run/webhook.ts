// Posts a run's start, end and failed heals to the URL in HAYWIRE_WEBHOOK. A post never throws, and no message shows
// the URL, which is a secret.
import { allSecretsOf } from '../../harness/access/secrets.ts'
import type { RunContext } from '../../harness/run-context.ts'
import { limited } from '../../harness/time/deadline.ts'
import { sayMs } from '../../harness/time/duration.ts'
import { stableTarget } from '../../reports/ci/stable-names.ts'
import { plain, redactor } from '../../reports/redact.ts'
import type { RunFile } from '../../reports/run-file.ts'
import type { ExpectedResult } from '../../reports/verdict/scope.ts'

/** Chat services answer within a second. A run waits this long at most, at its start and at its end. */
export const webhookLimitMs = 5000

export type AnnouncedRun = Pick<RunContext, 'target'> & Partial<Pick<RunContext, 'runDir'>>

/** `verdict` is `error` if the run has no result, and `exitCode` is absent if Haywire was killed. */
interface RunEnd {
  verdict: RunFile['verdict'] | 'error'
  exitCode?: number
  /** the result in one line */
  summary: string
  scenarios?: Pick<RunFile['scenarios'][number], 'id' | 'verdict' | 'countsAs'>[]
  expectedFailures?: ExpectedResult[] | undefined
}

type Fields = Partial<Omit<RunEnd, 'summary' | 'scenarios'>> & { scenarios?: { id: string }[] }

/** Does nothing if HAYWIRE_WEBHOOK is not set. `say` gets the reason why a post failed. */
export class Webhook {
  readonly #given = process.env.HAYWIRE_WEBHOOK?.trim().replaceAll(/^["'“‘]|["'”’]$/g, '') ?? ''
  readonly #url = /^https?:\/\//i.test(this.#given) ? URL.parse(this.#given) : null
  readonly #say: (text: string) => void

  constructor(say: (text: string) => void) {
    this.#say = say
  }

  started(run: AnnouncedRun, scenarios: string[]): Promise<void> {
    return this.#post('run.started', run, 'the run started', { scenarios: scenarios.map(id => ({ id })) })
  }

  ended(run: AnnouncedRun, { summary, ...result }: RunEnd): Promise<void> {
    return this.#post('run.ended', run, summary, result)
  }

  /** `left` says what is still active, and how to undo it. */
  healFailed(run: AnnouncedRun, left: string): Promise<void> {
    return this.#post('heal.failed', run, `a fault is NOT HEALED. Run \`haywire heal\`.\n${left}`, {})
  }

  async #post(event: string, { target, runDir }: AnnouncedRun, what: string, fields: Fields): Promise<void> {
    if (this.#given === '') return
    const name = stableTarget(target)
    const redact = redactor(allSecretsOf(target))
    const text = plain(redact(`Haywire on ${name}: ${what}`))
    const body = {
      event,
      time: new Date().toISOString(),
      target: name,
      // Reruns and parallel workers have folders inside the run's.
      run: runDir?.replace(/\/retakes\/\d+$/, ''),
      // Slack reads <…> as a link or a mention.
      text: text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;'),
      ...fields,
      expectedFailures: fields.expectedFailures?.map(one => ({ ...one, reason: redact(one.reason) })),
    }
    const failure = this.#url ? await deliver(this.#url, body) : 'HAYWIRE_WEBHOOK is not an http:// or https:// URL'
    if (failure !== undefined) this.#say(`the webhook did not get ${event}: ${failure}`)
  }
}

/** Returns why it failed. The messages of `fetch` can contain the URL, so only their codes are used. */
async function deliver(url: URL, body: object): Promise<string | undefined> {
  using limit = limited(webhookLimitMs)
  try {
    const login = decodeURIComponent(`${url.username}:${url.password}`)
    const response = await fetch(`${url.origin}${url.pathname}${url.search}`, {
      method: 'POST',
      headers: {
        'content-type': 'application/json',
        ...(login !== ':' && { authorization: `Basic ${Buffer.from(login).toString('base64')}` }),
      },
      body: JSON.stringify(body),
      redirect: 'manual',
      signal: limit.signal,
    })
    await response.body?.cancel()
    return response.ok ? undefined : `it answered with status ${response.status}`
  } catch (error) {
    if (limit.expired) return `no answer within ${sayMs(webhookLimitMs)}`
    return (error as { cause?: { code?: string } }).cause?.code ?? 'the request failed'
  }
}
