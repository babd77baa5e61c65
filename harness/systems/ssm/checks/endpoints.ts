// The endpoint that SSM's availability checks watch: the VIP.
import { analyzeEndpoints } from '../../../checks/analysis/availability.ts'
import { called } from '../endpoints.ts'

export const vip = analyzeEndpoints(() => [theVip])

const theVip = { name: 'vip', called: `the ${called.vip}`, http: 'https', pinged: true } as const
