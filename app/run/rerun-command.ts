// Builds the shell command that reruns scenarios on the same cluster.
import { quote } from '../../harness/access.ts'
import { haywireCommand } from '../../harness/host/installation.ts'

interface RerunArguments {
  target?: string | undefined
  variant?: string | undefined
  handBack?: boolean | undefined
  destroy?: boolean | undefined
  short?: boolean | undefined
  strict?: boolean | undefined
  yes?: string | undefined
  /** folders of planted defects */
  defect?: readonly string[]
  without?: readonly string[]
  expectedFailures?: string | undefined
  build?: string | undefined
  seed?: number | undefined
  /** in minutes */
  budget?: number | undefined
}

/** Without names, the command runs all scenarios that the options select. */
export function rerunCommand(names: readonly string[], options: RerunArguments): string {
  const { target, variant, handBack, destroy, short, yes, defect = [], without = [], build, seed } = options
  const given = (option: string, value: string | number | undefined): string[] =>
    value === undefined ? [] : [option, String(value)]
  return haywireLine([
    'run',
    ...names,
    ...given('--target', target),
    ...given('--variant', variant),
    ...(handBack ? ['--hand-back'] : []),
    ...(destroy ? ['--destroy'] : []),
    ...(short && names.length === 0 ? ['--short'] : []),
    ...(options.strict ? ['--strict'] : []),
    ...given('--yes', yes),
    ...defect.flatMap(folder => ['--defect', folder]),
    ...without.flatMap(check => ['--without', check]),
    ...given('--expected-failures', options.expectedFailures),
    ...given('--build', build),
    ...given('--seed', seed),
    ...given('--budget', options.budget && `${options.budget}min`),
  ])
}

/** The shell command that starts Haywire with these arguments. */
export function haywireLine(words: string[]): string {
  return `${haywireCommand()} ${commandLine(words)}`
}

/** Quotes only the words that a shell would change. */
export function commandLine(words: string[]): string {
  return words.map(word => (/^[\w./:@%+,-]+$/.test(word) ? word : quote(word))).join(' ')
}
