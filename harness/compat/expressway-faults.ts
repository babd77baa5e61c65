// The released names of faults in `haywire/expressway`.
import { replaceCertificate } from '../systems/expressway/faults/replace-certificate.ts'
import { changeClustering } from '../systems/expressway/faults/change-clustering.ts'
import { mapAddress } from '../systems/expressway/faults/map-address.ts'

/** @deprecated Use `replaceCertificate`. */
export const certified = replaceCertificate

/** @deprecated Use `changeClustering`. */
export const clustered = changeClustering

/** @deprecated Use `mapAddress`. */
export const mapped = mapAddress
