// Maps each test/on-cluster/NAME.contract.ts to the cluster that it runs on, fastest build first. Those without
// one start their own containers.
export const contractLabs = {
  containers: undefined,
  vitest: undefined,
  plain: 'test/on-cluster/plain',
  systemd: 'test/on-cluster/plain',
  ssm: 'ssm-twin',
  expressway: 'expressway-twin',
}

/** The same for virtual machines. They are too slow for `npm test`, so they run only if they are named. */
export const machineLabs = { machines: 'drbd' }
