// A fact is one value of a reading that scenarios judge, such as a role or a list of alarms. If the product words it
// in another way, the target file's `readings` say how to find it.

export interface Fact<Value = unknown, Raw = string> {
  /** the name of its reading, a dot and its own: `ha-status.role` */
  name: string
  /** for people: `the role of the database` */
  called: string
  /** what each value must be, if only some are possible. `means` translates the product's words into these */
  values?: readonly string[]
  /** the keys of `labels` that the built-in rule takes those values from */
  labels?: string[]
  /** it may have any number of values; by default it has exactly one */
  isList?: true
  /** no scenario can run without it, so `notChecked` is no repair */
  isRequired?: true
  /** a selector for the documented output, which messages offer as a pattern: `field: Current Version` */
  example?: string
  /** Reads it as the product's documents word it. Throws `Unreadable` unless it is certain. */
  builtIn(raw: Raw): Value
  /** Converts the values that the target file's source gives. Throws `Unreadable` if one makes no sense. */
  of(values: string[]): Value
}

/** What the target file and the manual need to know of a fact. */
export type FactName = Pick<Fact, 'name' | 'called' | 'values' | 'labels' | 'isList' | 'isRequired' | 'example'>
