// Writes the support page's table of results.
import type { StageResult } from './results.ts'
import type { Stage } from './stages.ts'

const head = [
  '| Stage | What runs | Passed | Failed | Skipped | Duration |',
  '| --- | --- | ---: | ---: | ---: | ---: |',
]
const notRun = ['', '', '', 'not run']

/** A stage without a complete result keeps the figures that the page has, which another machine may have measured. */
export function withResults(page: string, stages: Stage[], resultOf: (stage: Stage) => StageResult): string {
  const lines = page.split('\n')
  const start = lines.indexOf(head[0] ?? '')
  if (start < 0) throw new Error('the page has no table of results')
  const end = start + [...lines.slice(start), ''].findIndex(line => !line.startsWith('|'))
  const shown = lines.slice(start, end).map(line => line.split('|').map(cell => cell.trim()))
  const rows = stages.map(stage => {
    const result = resultOf(stage)
    const name = `\`${stage.name}\``
    const before = shown.find(cells => cells[1] === name)?.slice(3, -1)
    const figures = result.left.length === 0 ? figuresOf(result) : (before ?? notRun)
    return `| ${[name, stage.title, ...figures].join(' | ')} |`.replaceAll('|  ', '| ')
  })
  return lines.toSpliced(start, end - start, ...head, ...rows).join('\n')
}

function figuresOf({ counts: { passed, failed, skipped }, expected, ms }: StageResult): string[] {
  return [
    String(passed - expected),
    [failed, ...(expected > 0 ? [`and ${expected} as expected`] : [])].join(', '),
    String(skipped),
    `${Math.max(1, Math.round(ms / 60_000))} min`,
  ]
}
