// A page as it is displayed: its lines of text and its controls.
import type { Page } from 'playwright-core'
import { aborted, either } from '../../../time/deadline.ts'
import { controlsOf, type Control } from './controls.ts'
import { partsOf, type Part } from './parts.ts'
import { piecesOf, type Piece } from './pieces.ts'

export interface Display {
  parts?: Part[]
  pieces: Piece[]
  controls: Control[]
}

/** Rejects if the page or one of its frames is being replaced. */
export async function displayOf(page: Page, signal: AbortSignal): Promise<Display> {
  using own = either(signal)
  const parts = await Promise.race([partsOf(page.mainFrame()), aborted(own.signal)])
  const pieces = piecesOf(parts)
  return { parts, pieces, controls: controlsOf(parts, pieces) }
}
