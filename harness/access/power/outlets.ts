// The power of a machine with several supplies. Each outlet is switched and read back on its own.
import type { Power } from '../../access.ts'

/** Uses one outlet at a time, because many PDUs allow only one session. */
export function throughOutlets(outlets: ReadonlyMap<string, Power>): Power {
  async function thoseOff(signal: AbortSignal): Promise<string[]> {
    const off: string[] = []
    for (const [name, outlet] of outlets) if ((await outlet.status(signal)) === 'off') off.push(name)
    return off
  }

  return {
    status: async signal => ((await thoseOff(signal)).length === outlets.size ? 'off' : 'on'),
    async partlyOff(signal) {
      const off = await thoseOff(signal)
      return off.length > 0 && off.length < outlets.size ? `outlet ${off.join(' and ')}` : undefined
    },
    async off(signal) {
      for (const outlet of outlets.values()) await outlet.off(signal)
    },
    async on(signal) {
      // One supply is enough for the machine to boot, so an outlet that fails does not hold back the others.
      const failures: unknown[] = []
      for (const outlet of outlets.values()) await outlet.on(signal).catch((error: unknown) => failures.push(error))
      if (failures.length > 0) throw failures[0]
    },
  }
}
