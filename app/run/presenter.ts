// Continues a paused run when the presenter presses a key or a button on the dashboard.
import { EventEmitter } from 'node:events'
import type { ReadStream } from 'node:tty'

export class Presenter extends EventEmitter<{ 'go on': [by: 'terminal' | 'board'] }> {
  /** Listens for Enter or space in raw mode, because echoed input would disturb the live display. */
  listenAt(terminal: ReadStream): Disposable {
    const hear = (keys: Buffer): void => {
      // In raw mode the terminal does not turn Ctrl-C into a signal.
      if (keys.includes(0x03)) process.kill(process.pid, 'SIGINT')
      else if (/[\r\n ]/.test(keys.toString())) this.emit('go on', 'terminal')
    }
    terminal.setRawMode(true)
    terminal.on('data', hear)
    return {
      [Symbol.dispose]() {
        terminal.off('data', hear)
        terminal.setRawMode(false)
        terminal.pause()
      },
    }
  }
}
