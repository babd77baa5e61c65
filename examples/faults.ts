// Two faults of your own. Each is four shell commands that run as root on a node.
import { defineFault, quote } from 'haywire/faults'

const site = '/etc/nginx/sites-available/default'

export const errorPage = defineFault({
  name: 'error-page',
  description: 'nginx keeps running, but answers every request with status 503.',
  commands: {
    inject: `sed -i 's/return 200/return 503/' ${site} && nginx -s reload`,
    prove: 'curl -si http://127.0.0.1/ | grep "^HTTP/1.1 503"',
    undo: `sed -i 's/return 503/return 200/' ${site} && nginx -s reload`,
    proveUndone: 'curl -sf http://127.0.0.1/',
  },
})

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
