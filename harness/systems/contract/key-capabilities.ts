// The capabilities that the keys of a target file declare with `need`.
import { z } from 'zod'
import type { Capability } from './capability.ts'

type KeyCapability = Omit<Capability, 'remedy'>

/** Keys inside lists, maps by name and alternatives cannot declare one. */
export function keyCapabilities(schema: z.ZodType): Record<string, KeyCapability> {
  return Object.fromEntries(declaredBelow(schema, [], target => target))
}

function declaredBelow(
  schema: z.core.$ZodType,
  above: string[],
  valueIn: (target: unknown) => unknown,
): [string, KeyCapability][] {
  if (schema instanceof z.ZodOptional || schema instanceof z.ZodPrefault)
    return declaredBelow(schema.unwrap(), above, valueIn)
  if (schema instanceof z.ZodPipe) return declaredBelow(schema.in, above, valueIn)
  if (!(schema instanceof z.ZodObject)) return []
  return Object.entries<z.ZodType>(schema.shape).flatMap(([stored, key]) => {
    const { need, writtenAs = stored } = key.meta() ?? {}
    const path = [...above, writtenAs]
    const valueOf = (target: unknown): unknown => (Object(valueIn(target)) as Record<string, unknown>)[stored]
    const below = declaredBelow(key, path, valueOf)
    if (!need) return below
    const capability: KeyCapability = {
      has: target => (valueOf(target) ?? false) !== false,
      called: `${need.called} (add \`${path.join('.')}\`)`,
    }
    return [[need.id ?? `key:${path.join('.')}`, capability], ...below]
  })
}
