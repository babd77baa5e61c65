// Makes a user's shell script stop at its first failed line.

/** A single line keeps its meaning, so `stop; cleanup` still runs both commands. */
export function stoppingAtFailure(script: string): string {
  return /(?<!\\)\n/.test(script.trim()) ? `set -e; ${script.trim()}` : script
}
