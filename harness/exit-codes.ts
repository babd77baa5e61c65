// The exit codes of every command. Users' scripts rely on them.

export const exitCodes = {
  pass: 0,
  failed: 1,
  /** wrong usage or configuration */
  usage: 2,
  /** a precondition failed before the first fault */
  unfit: 3,
  inconclusive: 4,
  /** healing incomplete */
  unhealed: 5,
  /** interrupted and healed */
  interrupted: 130,
} as const

export type ExitCode = (typeof exitCodes)[keyof typeof exitCodes]

const precedence: ExitCode[] = [5, 130, 1, 4, 3, 2, 0]

/** The most important of several exit codes. */
export function gravest(codes: ExitCode[]): ExitCode {
  return precedence.find(code => codes.includes(code)) ?? exitCodes.pass
}
