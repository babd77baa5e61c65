// The signals that ask Haywire to stop: Ctrl-C, a cancelled job and a lost terminal.
export const stopSignals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

/**
 * For a helper process, which is needed until the command has healed. Jenkins and systemd signal every process of a
 * job, whatever its process group. This replaces any earlier listeners.
 */
export function ignoreStopSignals(): void {
  for (const signal of stopSignals) {
    const earlier = process.listeners(signal)
    process.on(signal, () => undefined)
    for (const listener of earlier) process.off(signal, listener)
  }
}
