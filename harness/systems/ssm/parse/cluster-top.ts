// Finds transitions in progress in Pacemaker's node and resource list at the top of `ha_status`. That part is not
// documented and may scroll away, so nothing else relies on it.
import { linesOf } from '../../transcripts/transcript.ts'

/**
 * The lines for nodes that are not online and resources that are moving; empty if the top is missing. The texts are
 * from Pacemaker 1.1 and 2.1: native_pending_state in lib/pengine/native.c, and crm_mon's node list.
 */
export function unsettledIn(transcript: string): string[] {
  return linesOf(transcript)
    .map(({ text }) => text.replaceAll(/\s+/g, ' ').trim())
    .filter(line => line.length <= lineLimit && (nodeAway.test(line) || underWay.test(line)))
}

/** Far longer than any of these lines. */
const lineLimit = 400

/** `* Node secondary-node (2): OFFLINE` (or pending, standby, …), or the grouped form `OFFLINE: [ secondary-node ]`. */
const nodeAway =
  /^(?:\* )?(?:Node \S+(?: \(\d+\))?: (?:offline|unclean|pending|standby|maintenance)\b.*|OFFLINE: \[ .+ \])$/i
/** `* db (ocf:haywire:ssm-db): Promoting secondary-node` */
const underWay = /^(?:\* )?\S+ \(\S+:\S+\): (?:Starting|Stopping|Promoting|Demoting|Migrating)\b/i
