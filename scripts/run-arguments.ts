// The arguments with which an npm script calls `haywire run`.

/**
 * Joins the script's arguments and those that the user typed. A shared machine can be overloaded for minutes, so
 * scenarios that this made inconclusive are rerun, except on a target that the user chose: it may be a real cluster.
 */
export function runArguments(asked: string[], typed: string[]): string[] {
  const decided = asked.includes('--rerun') || typed.some(word => /^--(target|rerun|retake)\b/.test(word))
  return [...asked, ...(decided ? [] : ['--rerun', '12']), ...typed]
}
