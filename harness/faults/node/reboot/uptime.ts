// Reads an uptime as appliances print it.

const secondsIn: Record<string, number> = { y: 31_536_000, w: 604_800, d: 86_400, h: 3600, m: 60, s: 1 }

const units = 'y(?:ears?)?|w(?:eeks?)?|d(?:ays?)?|h(?:ours?|rs?)?|m(?:in(?:ute)?s?)?|s(?:ec(?:ond)?s?)?'
/** `4:05` is hours and minutes, as in uptime(1). */
const part = new RegExp(String.raw`(\d+):(\d\d)(?::(\d\d))?|(\d+(?:\.\d+)?)\s*(${units})(?![a-z])(?:\(s\))?`, 'g')

/** In ms. A plain number is seconds. Undefined if the text has anything else, which could change its meaning. */
export function parseUptime(printed: string): number | undefined {
  const text = printed.trim().toLowerCase()
  if (/^\d+(?:\.\d+)?$/.test(text)) return Number(text) * 1000
  const parts = [...text.matchAll(part)].map(([, hours, minutes, seconds = 0, count, unit]) =>
    unit
      ? Number(count) * (secondsIn[unit.charAt(0)] ?? 0)
      : Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds),
  )
  if (parts.length === 0 || !/^(?:[\s,]|and)*$/.test(text.replaceAll(part, ''))) return undefined
  return parts.reduce((sum, one) => sum + one) * 1000
}
