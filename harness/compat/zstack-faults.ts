// The released names of faults in `haywire/zstack`.
import { importConfig } from '../systems/zstack/faults/import-config.ts'
import { savePlatformState } from '../systems/zstack/faults/save-platform-state.ts'

/** @deprecated Use `importConfig`. */
export const configured = importConfig

/** @deprecated Use `savePlatformState`. */
export const byHand = savePlatformState
