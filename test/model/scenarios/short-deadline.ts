// The deadline leaves no time for the full hold.
import { partition } from './partition.ts'

export default partition(part => part.heal(), { for: '45s' })
