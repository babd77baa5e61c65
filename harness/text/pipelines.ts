// Finds the pipelines of a shell script, also inside `$( )`, functions and compound commands.

export interface Range {
  start: number
  end: number
}

/** One command of a pipeline, which may be the only one. */
export interface Stage extends Range {
  /** the word after its `sh -c` */
  script?: Range | undefined
  /** its arguments, unless it is a compound command */
  words: Range[]
}

/** Leaves out what `|| true` follows, because that may fail. Finds none in a script that a shell could not parse. */
export function pipelinesIn(script: string): Stage[][] {
  const reader = new ScriptReader(script)
  return reader.readList('') ? reader.pipelines : []
}

const closers = new Map(
  Object.entries({ '(': ')', '{': '}', if: 'fi', while: 'done', until: 'done', for: 'done', case: 'esac' }),
)
const beforeCommand = new Set(['!', 'then', 'else', 'elif', 'do'])

const blanks = /(?:[ \t]|\\\n)*(?:#.*)?/y
const operator = /&&|\|\||;;|[;&|()\n]/y
const redirection = /<<<|<<-?|[<>]&|>\||[<>]/y
const runsScript = /^(?!exec |echo |printf )(?:.*[\s/])?(?:ba|da|a)?sh\s+(?:(?:-\S+|pipefail)\s+)*-[a-z]*c[a-z]*\s+$/s
const tolerance = /\s*(?:true|:)(?![^\s;&|)`])/y

class ScriptReader {
  readonly pipelines: Stage[][] = []
  readonly #script: string
  #at = 0
  #isInBackticks = false
  /** the last lines of the here-documents that begin after this line */
  #delimiters: string[] = []

  constructor(script: string) {
    this.#script = script
  }

  /** Reads commands up to the `closer`, which is empty for the script's end. False if that is missing. */
  readList(closer: string): boolean {
    let stages: Stage[] = []
    let stage: Stage | undefined
    let earlier = this.pipelines.length
    let isCommand = true
    let isPattern = closer === 'esac'
    const endPipeline = (): void => {
      if (stage) this.pipelines.push([...stages, stage])
      stages = []
      stage = undefined
      isCommand = true
    }
    for (;;) {
      this.#take(blanks)
      const start = this.#at
      const token = this.#token()
      if (token === undefined) return false
      if (isPattern && token !== 'esac' && token !== '') isPattern = token !== ')'
      else if (token === closer && (isCommand || !/[a-z}]/.test(closer))) break
      else if (token === '' || token === ')') return false
      else if (token === '|') {
        if (stage) stages.push(stage)
        stage = undefined
        isCommand = true
      } else if (/^(?:[;&\n]|&&|\|\||;;)$/.test(token) || (isCommand && beforeCommand.has(token))) {
        if (stage) endPipeline()
        if (token === '||' && this.#take(tolerance)) this.pipelines.length = earlier
        if (stages.length === 0) earlier = this.pipelines.length
        isPattern = token === ';;'
      } else {
        const inner: string | undefined = isCommand || token === '(' ? closers.get(token) : undefined
        if (inner !== undefined && !this.readList(inner)) return false
        if (isCommand && token === '[[') this.#take(/.*?\s\]\]/sy)
        stage = { start, words: [], ...stage, end: this.#at }
        if (!isCommand && inner === undefined) stage.words.push({ start, end: this.#at })
        // Backticks would take the backslashes out of a rewritten script.
        if (!this.#isInBackticks && runsScript.test(this.#script.slice(stage.start, start)))
          stage.script ??= { start, end: this.#at }
        // The body of a function follows its `()`.
        isCommand = inner !== undefined
      }
    }
    endPipeline()
    return true
  }

  /** Empty at the script's end, and undefined if a quote is not closed. */
  #token(): string | undefined {
    const start = this.#at
    if (this.#isInBackticks && this.#take(/`/y)) return '`'
    const taken = this.#take(operator) ?? this.#take(redirection)
    if (taken === '\n') this.#skipDocuments()
    if (taken === '<<' || taken === '<<-') {
      this.#take(blanks)
      this.#delimiters.push(this.#token()?.replaceAll(/['"\\]/g, '') ?? '')
    }
    const wordEnd = this.#isInBackticks ? /[ \t\n;&|()<>`]|^$/ : /[ \t\n;&|()<>]|^$/
    return taken ?? (this.#readText(wordEnd) ? this.#script.slice(start, this.#at) : undefined)
  }

  /** Reads up to a character that matches `end`, past quotes and substitutions. */
  #readText(end: RegExp, isQuoted = false): boolean {
    while (!end.test(this.#script.charAt(this.#at))) {
      const part = this.#take(isQuoted ? /\\.|\$\(\(|\$[({]|./sy : /\\.|'[^']*'|\$\(\(|\$[({]|./sy)
      if (part === undefined || !this.#readRestOf(part, isQuoted)) return false
    }
    return true
  }

  #readRestOf(opening: string, isQuoted: boolean): boolean {
    if (opening === '"') return this.#readText(/"/, true) && this.#take(/"/y) !== undefined
    if (opening === '${') return this.#readText(/}/, isQuoted)
    if (opening === '$((') return this.#readArithmetic() && this.#take(/\)/y) !== undefined
    if (opening === '$(') return this.readList(')')
    if (opening !== '`') return true
    this.#isInBackticks = true
    const isClosed = this.readList('`')
    this.#isInBackticks = false
    return isClosed
  }

  /** Reads past the next closing parenthesis that has no opening one. */
  #readArithmetic(): boolean {
    while (this.#readText(/[()]/)) {
      if (this.#take(/[()]/y) === ')') return true
      if (!this.#readArithmetic()) return false
    }
    return false
  }

  #skipDocuments(): void {
    for (const delimiter of this.#delimiters.splice(0))
      this.#take(new RegExp(String.raw`(?:.*\n)*?\t*${RegExp.escape(delimiter)}(?:\n|$)`, 'y'))
  }

  #take(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.#at
    const found = pattern.exec(this.#script)?.[0]
    this.#at += found?.length ?? 0
    return found
  }
}
