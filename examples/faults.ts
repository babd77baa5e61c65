// A fault of your own: four shell commands that run as root on a node.
import { defineFault } from 'haywire/faults'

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
