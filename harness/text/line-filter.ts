// Applies a source's `only` and `ignore` to the lines of its output.
import { escapedAddress } from './address-pattern.ts'
import { UserPattern } from './user-pattern.ts'
import { withVariables } from './variables.ts'

export function keepsLine(
  { only = '', ignore = [] }: { only?: string | undefined; ignore?: string[] | undefined },
  variables: Record<string, string>,
): (line: string) => boolean {
  const expression = (pattern: string): RegExp => new UserPattern(withVariables(pattern, variables, escapedAddress))
  const [kept, ignored] = [expression(only), ignore.map(expression)]
  return line => kept.test(line) && !ignored.some(pattern => pattern.test(line))
}
