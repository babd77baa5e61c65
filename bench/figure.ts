// A benchmark figure: Haywire's time next to that of a basic tool on the same host. The ratio varies less between hosts
// than the times do.
import { quantile } from '../reports/trends/spread.ts'
import { textTable } from '../reports/trends/text-table.ts'

export interface Figure {
  /** what is measured, from start to end */
  name: string
  samplesMs: number[]
  /** the unit of all its numbers, if they are not times */
  unit?: 'MB' | '% of a core'
  /** the quantile shown, for the basic tool too: 0.5 for the median, 1 for the maximum */
  shown: number
  primitive: { name: string; samplesMs: number[] }
  /** the highest acceptable ratio to the basic tool */
  mostRatio?: number
}

/** Measures one part of the benchmark. */
export type Part = (signal: AbortSignal) => Promise<Figure[]>

/** For a single measurement that has a fixed limit instead of a basic tool. */
export function against(limit: number): Pick<Figure, 'shown' | 'primitive' | 'mostRatio'> {
  return { shown: 1, primitive: { name: 'limit', samplesMs: [limit] }, mostRatio: 1 }
}

/** A figure as numbers, for programs. */
export interface Measured {
  name: string
  samples: number
  shown: number
  ms: number
  unit?: Figure['unit']
  primitive: { name: string; ms: number }
  ratio: number
  mostRatio?: number
  met?: boolean
}

export function measured({ name, samplesMs, unit, shown, primitive, mostRatio }: Figure): Measured {
  const [ms, primitiveMs] = [samplesMs, primitive.samplesMs].map(samples =>
    quantile(
      samples.toSorted((a, b) => a - b),
      shown,
    ),
  ) as [number, number]
  const ratio = ms / primitiveMs
  return {
    name,
    samples: samplesMs.length,
    shown,
    ms,
    ...(unit && { unit }),
    primitive: { name: primitive.name, ms: primitiveMs },
    ratio,
    ...(mostRatio === undefined ? {} : { mostRatio, met: ratio <= mostRatio }),
  }
}

export function figureTable(figures: Measured[]): string {
  return textTable([
    ['figure', 'value', 'primitive', 'ratio', 'at most'],
    ...figures.map(({ name, samples, shown, ms, unit, primitive, ratio, mostRatio, met }) => [
      `${name}${samples === 1 ? '' : ` (${sayShown(shown)} of ${samples})`}`,
      say(ms, unit),
      `${primitive.name} ${say(primitive.ms, unit)}`,
      ratio.toFixed(ratio < 10 ? 2 : 0),
      mostRatio === undefined ? '' : `${mostRatio}${met ? '' : ', missed'}`,
    ]),
  ]).join('\n')
}

function sayShown(shown: number): string {
  if (shown === 1) return 'longest'
  return shown === 0.5 ? 'median' : `p${shown * 100}`
}

/** Rounds to three digits, which is already more than a second run would reproduce. */
function say(ms: number, otherUnit: string | undefined): string {
  const [value, unit] = otherUnit !== undefined || ms < 1000 ? [ms, otherUnit ?? 'ms'] : [ms / 1000, 's']
  return `${Number(value.toPrecision(3))} ${unit}`
}
