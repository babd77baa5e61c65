// A fault of your own that takes an argument.
import { defineFault, quote } from 'haywire/faults'

export const hideFile = defineFault({
  name: 'hide-file',
  description: 'A file is missing, as after a failed deployment.',
  commands(path: string) {
    const [file, hidden] = [quote(path), quote(`${path}.hidden`)]
    return {
      inject: `mv ${file} ${hidden}`,
      prove: `test ! -e ${file}`,
      undo: `if test -e ${hidden}; then mv ${hidden} ${file}; fi`,
      proveUndone: `test -e ${file} && test ! -e ${hidden}`,
    }
  },
})
