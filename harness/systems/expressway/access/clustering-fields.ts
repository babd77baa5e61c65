// The labels of the fields on System > Clustering, as in Cisco's document.
export const primaryField = 'Configuration primary'
/** The label of the field that sets TLS verification between the peers. */
export const modeField = 'TLS verification mode'

export const documentedFields = [
  'Cluster name (FQDN for Provisioning)',
  primaryField,
  modeField,
  'Cluster IP version',
  ...[1, 2, 3, 4, 5, 6].map(number => `Peer ${number} address`),
]
