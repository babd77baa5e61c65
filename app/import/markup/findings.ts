// Collects what the removal of markup takes out of a text, and shields code from it.

/** Unicode reserves these characters for a program's own use. */
const shielded = /\uFDD0(\d+)\uFDD1/g

export class Findings {
  /** struck-out texts */
  readonly removed: string[] = []
  /** such as "a picture" */
  readonly extras = new Set<string>()
  readonly #kept: string[] = []

  /** Gives a stand-in for a text that must stay as it is. */
  keep(text: string): string {
    return `\uFDD0${this.#kept.push(this.restored(text)) - 1}\uFDD1`
  }

  restored(text: string): string {
    return text.replace(shielded, (found, index: string) => this.#kept[Number(index)] ?? found)
  }
}

/** A tester needs the address, so it follows the label. */
export function linkText(label: string, address: string, findings: Findings): string {
  if (address === '' || address === `mailto:${label}`) return label
  return label === '' || label === address ? findings.keep(address) : `${label} (${findings.keep(address)})`
}
