// Keeps known secrets out of the files of a run as they are written.

export interface Masks {
  /** for text that only people read */
  text: (text: string) => string
  /** for a binary file, which keeps its length */
  bytes: (content: Uint8Array) => Uint8Array
  /** for the JSON of an event, which the run goes on to judge */
  line: (json: string) => string
  /** adds a secret that the run has come to know, such as a login token */
  learn?: (secret: string) => void
}

export const noMasks: Masks = { text: text => text, bytes: content => content, line: json => json }
