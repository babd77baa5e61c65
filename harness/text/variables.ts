// Fills Haywire's variables into a text that no shell will read.

/** Replaces `$HAYWIRE_NODE` and the like. Unknown names stay. */
export function withVariables(
  text: string,
  variables: Record<string, string>,
  written = (value: string): string => value,
): string {
  return text.replaceAll(/\$(?:\{(HAYWIRE_\w+)\}|(HAYWIRE_\w+))/g, (all, braced?: string, bare?: string) => {
    const value = variables[braced ?? bare ?? '']
    return value === undefined ? all : written(value)
  })
}
