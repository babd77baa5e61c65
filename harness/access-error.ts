// The error that stands for missing evidence, or for a machine that cannot be used.

/**
 * A machine could not be reached or used. `kind` says why:
 *
 * - `unreachable`, `refused-login`, `changed-host-key`: a precondition failed
 * - `timeout`, `broken`: the connection hung or broke during the run
 * - `host-changed`: a request was dropped because a network interface of the test host appeared or disappeared
 * - `missing`: the target has no such access
 * - `question`: a console asked a question that only its owner can answer
 */
export class AccessError extends Error {
  override name = 'AccessError'
  readonly kind:
    | 'unreachable'
    | 'refused-login'
    | 'changed-host-key'
    | 'timeout'
    | 'broken'
    | 'host-changed'
    | 'missing'
    | 'question'

  constructor(kind: AccessError['kind'], message: string, options?: ErrorOptions) {
    super(message, options)
    this.kind = kind
  }
}
