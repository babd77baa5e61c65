// The type of a ZStack target.
export type { ZstackTarget } from './target-schema.ts'
