// Why a test that needs Chromium is skipped here; undefined if it can run.
import { findBrowser } from '../harness/access/browser/browser.ts'

export const noBrowser: string | undefined = findBrowser() ? undefined : 'Chromium is not installed'
