// Maps each test/on-cluster/NAME.contract.ts to the cluster that it runs on, fastest build first.
export const contractLabs = {
  plain: 'test/on-cluster/plain',
  systemd: 'test/on-cluster/plain',
  ssm: 'ssm-twin',
  expressway: 'expressway-twin',
}
