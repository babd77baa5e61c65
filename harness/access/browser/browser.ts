// Finds and launches a headless Chromium or Chrome.
import { accessSync, constants, existsSync, mkdtempSync, rmSync } from 'node:fs'
import { createRequire } from 'node:module'
import { delimiter, isAbsolute, join } from 'node:path'
import type { Browser, BrowserType, LaunchOptions } from 'playwright-core'
import { AccessError } from '../../access.ts'
import { lowerBrowserShare } from '../../engine/share.ts'
import { membersOfGroup } from '../../host/process-group.ts'
import { makeBrowserFolder } from './browser-folder.ts'
import { knownAddressOf, knownNames } from '../../host/host-names.ts'
import { messageOf } from '../../text/error-text.ts'
import { withoutProxies } from '../../host/proxies.ts'
import { stopSignals } from '../../host/stop-signals.ts'
import { socketFolder } from '../../host/socket-folder.ts'
import { isReplaying } from '../../tape.ts'
import { absentBrowser } from './absent-browser.ts'
import { trustProxyFlag } from './browser-proxy.ts'

/**
 * Preferred, as a headless shell needs half the startup time and CPU of a full browser. Debian's command of that name
 * is a wrapper script, which a kill would hit instead of the browser, so the binary's path is used.
 */
const windowless = ['/usr/lib/chromium/chromium-headless-shell', 'chrome-headless-shell']
/** The command names used by Debian, Ubuntu, Google and Chromium's own builds. */
const names = [...windowless, 'chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable', 'chrome']

/** The path of a browser: the one that CHROMIUM names, one on the PATH, or the one that Playwright downloaded. */
export function findBrowser(): string | undefined {
  const named = process.env.CHROMIUM
  if (named) return named
  const folders = (process.env.PATH ?? '').split(delimiter)
  const candidates = names.flatMap(name => (isAbsolute(name) ? [name] : folders.map(folder => join(folder, name))))
  return candidates.find(isProgram) ?? [chromium().executablePath()].find(isProgram)
}

/** Loads Playwright on demand, as that takes half a second and most processes of a run need no browser. */
function chromium(): BrowserType {
  return (createRequire(import.meta.url)('playwright-core') as { chromium: BrowserType }).chromium
}

const running = new Set<KeptBrowser>()

/** For a command that has nothing to heal: Ctrl-C first logs out of every GUI, and then ends the process as usual. */
export function logOutOnInterrupt(): Disposable {
  const stop = (): void => stopSignals.forEach(signal => process.off(signal, end))
  const end = (signal: NodeJS.Signals): void =>
    void Promise.allSettled([...running].map(browser => browser.close())).then(() => {
      stop()
      process.kill(process.pid, signal)
    })
  for (const signal of stopSignals) process.on(signal, end)
  return { [Symbol.dispose]: stop }
}

/** One browser shared by all pages of this process, because it takes a second to start. */
export class KeptBrowser implements AsyncDisposable {
  #launching: Promise<Browser> | undefined
  #closing: Promise<void> | undefined
  #folder: string | undefined
  readonly #leftOpen = new Set<string>()
  /**
   * Logouts to run before closing, each with its own timeout. A product may allow few sessions and keep them for hours.
   */
  readonly farewells = new Set<() => Promise<void>>()
  /** False if nobody will ask for screenshots, so that none is taken in advance. */
  takesPictures = true

  /**
   * Launches the browser on first use, and again if it has died. Rejects with an AccessError of kind `missing` if none
   * is installed.
   */
  async launched(): Promise<Browser> {
    const launching = (this.#launching ??= this.#launch())
    try {
      const browser = await launching
      if (browser.isConnected()) return browser
    } catch (error) {
      if (this.#launching === launching) this.#launching = undefined
      throw error
    }
    // Only the first caller that finds it dead launches a new one.
    if (this.#launching === launching) this.#launching = this.#launch()
    return this.#launching ?? this.launched()
  }

  /** Awaits a logout, which gives false if it finds no control. Warns once for each GUI whose session may stay open. */
  async noteLogout(gui: string, logout: Promise<boolean | void>): Promise<void> {
    const why = await logout.then(
      hasLeft => (hasLeft === false ? 'it has no single logout control' : undefined),
      (error: unknown) => messageOf(error).split('\n')[0],
    )
    if (why === undefined || isReplaying() || this.#leftOpen.has(gui)) return
    this.#leftOpen.add(gui)
    process.stderr.write(`warning: Haywire could not log out of ${gui}, so its session may still be open (${why})\n`)
  }

  /** Logs out of every GUI first. */
  close(): Promise<void> {
    return (this.#closing ??= this.#close().finally(() => {
      this.#closing = undefined
      running.delete(this)
    }))
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close()
  }

  async #close(): Promise<void> {
    const browser = await this.#launching?.catch(() => undefined)
    if (browser?.isConnected()) await Promise.allSettled([...this.farewells].map(farewell => farewell()))
    try {
      await browser?.close()
    } finally {
      // Retry, as the browser's last process may still be writing.
      if (this.#folder !== undefined)
        rmSync(this.#folder, { recursive: true, force: true, maxRetries: 5, retryDelay: 100 })
    }
  }

  async #launch(): Promise<Browser> {
    if (isReplaying()) return absentBrowser()
    const executablePath = findBrowser()
    if (!executablePath)
      throw new AccessError(
        'missing',
        'there is no Chromium or Chrome: install one, or name it in the environment variable CHROMIUM',
      )
    running.add(this)
    this.#folder ??= makeBrowserFolder()
    const browser = await launchIn(this.#folder, optionsFor(executablePath, this.#folder))
    await lowerBrowserShare(() => processesOf(browser))
    return browser
  }
}

/** The browser's process group. Empty if the browser has died, which its next use reports. */
async function processesOf(browser: Browser): Promise<number[]> {
  try {
    const session = await browser.newBrowserCDPSession()
    const { processInfo } = await session.send('SystemInfo.getProcessInfo')
    await session.detach()
    return processInfo.filter(({ type }) => type === 'browser').flatMap(({ id }) => membersOfGroup(id))
  } catch {
    return []
  }
}

/** Only a persistent context lets us choose where the profile goes. Pages get contexts of their own. */
async function launchIn(folder: string, options: LaunchOptions): Promise<Browser> {
  const context = await chromium().launchPersistentContext(mkdtempSync(join(folder, 'profile-')), {
    ...options,
    artifactsDir: join(folder, 'artifacts'),
  })
  const browser = context.browser()
  if (!browser) throw new AccessError('missing', 'Playwright did not return the browser that it launched')
  return browser
}

function optionsFor(executablePath: string, folder: string): LaunchOptions {
  const rules = knownNames().map(name => `MAP ${name} ${knownAddressOf(name)}`)
  return {
    executablePath,
    // Keep the browser alive on Ctrl-C, as Haywire still reads pages while it heals.
    handleSIGINT: false,
    handleSIGTERM: false,
    handleSIGHUP: false,
    env: {
      ...withoutProxies(),
      TMPDIR: socketFolder(folder, { socket: '.org.chromium.Chromium.XXXXXX/SingletonSocket' }),
    },
    args: [
      '--disable-gpu',
      '--disable-background-networking',
      // A page takes the same route as a URL. The headless shell ignores --no-proxy-server.
      '--proxy-server=direct://',
      // A reload of an error page could repeat an action.
      '--disable-auto-reload',
      trustProxyFlag(),
      ...(rules.length > 0 ? [`--host-resolver-rules=${rules.join(',')}`] : []),
      // Chromium's sandbox refuses to run as root.
      ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
    ],
  }
}

function isProgram(path: string): boolean {
  if (!existsSync(path)) return false
  try {
    accessSync(path, constants.X_OK)
    return true
  } catch {
    return false
  }
}
