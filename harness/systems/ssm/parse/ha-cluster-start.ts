// Parses the output of `ha_cluster_start`: the daemons it started, in order.
import { ConsoleTranscript } from '../../transcripts/console-transcript.ts'

export interface HaClusterStart {
  started: ['corosync', 'pacemaker']
}

/** Throws NotUnderstood, also for a start that ended in an error. */
export function parseHaClusterStart(transcript: string): HaClusterStart {
  const reader = new ConsoleTranscript(transcript, 'ha_cluster_start', /^(?:Starting Cluster.*|Error: .*)$/)
  // pcs since 0.10.1 starts both with one line.
  if (!reader.takes('Starting Cluster...')) {
    reader.expectText('Starting Cluster (corosync)...')
    reader.expectText('Starting Cluster (pacemaker)...')
  }
  reader.expectEnd()
  return { started: ['corosync', 'pacemaker'] }
}
