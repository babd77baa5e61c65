// The names of Pacemaker's processes, for faults and log parsing.

/**
 * Pacemaker's daemons, with their names up to 1.1 as alternatives (ClusterLabs/pacemaker, ChangeLog of 2.0.0). They are
 * listed by name because the unit's control group also contains what they started, such as the database.
 */
export const pacemakerDaemons = [
  'pacemakerd',
  'pacemaker-based|cib',
  'pacemaker-fenced|stonithd',
  'pacemaker-execd|lrmd',
  'pacemaker-attrd|attrd',
  'pacemaker-schedulerd|pengine',
  'pacemaker-controld|crmd',
]
