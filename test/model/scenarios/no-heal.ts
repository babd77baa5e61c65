// The fault ends with its block.
import { partition } from './partition.ts'

export default partition(part => part[Symbol.asyncDispose]())
