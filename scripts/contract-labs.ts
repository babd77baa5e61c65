// Maps each test/on-cluster/NAME.contract.ts to the cluster that it runs on, fastest build first. Those without
// one start their own containers.
export const contractLabs = {
  boot: undefined,
  compose: undefined,
  containers: undefined,
  vitest: undefined,
  plain: 'test/on-cluster/plain',
  systemd: 'test/on-cluster/plain',
  hardened: 'test/on-cluster/hardened',
  ssm: 'ssm-twin',
  expressway: 'expressway-twin',
  'in-container': undefined,
}

/** The same for virtual machines. They are too slow for `npm test`, so they run only if they are named. */
export const machineLabs = { machines: 'drbd' }
