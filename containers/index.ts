// Lists the twins. To add one, create its folder here and add it to this list.
import { expressway } from './expressway/twin.ts'
import { ssm } from './ssm/twin.ts'
import type { Twin } from './twin.ts'
import { zstack } from './zstack/twin.ts'

export const allTwins: readonly Twin[] = [ssm, zstack, expressway]
