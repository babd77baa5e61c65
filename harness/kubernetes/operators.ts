// The operators that keep the application's login in a Secret which their pods do not use.

/** Each label has the cluster's name. */
export const operators = [
  // https://cloudnative-pg.io/documentation/current/applications/#secrets
  { label: 'cnpg.io/cluster', secretOf: (cluster: string) => `${cluster}-app`, user: 'username' },
  // https://access.crunchydata.com/documentation/postgres-operator/latest/architecture/user-management
  {
    label: 'postgres-operator.crunchydata.com/cluster',
    secretOf: (cluster: string) => `${cluster}-pguser-${cluster}`,
    user: 'user',
  },
]
