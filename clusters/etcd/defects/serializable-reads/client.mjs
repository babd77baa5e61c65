// The usual clients, except that they ask for serializable reads.
import { defineWorkload } from 'haywire'
import usual, { valueOf } from '../../client.mjs'

export default defineWorkload({ ...usual, get: (members, name) => valueOf(members, name, { serializable: true }) })
