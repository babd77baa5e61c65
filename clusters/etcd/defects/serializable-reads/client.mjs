// The usual clients, except that they ask for serializable reads.
import { defineWorkload } from 'haywire'
import usual, { valueOf } from '../../../../presets/clients/etcd.mjs'

export default defineWorkload({ ...usual, get: (client, name) => valueOf(client, name, { serializable: true }) })
