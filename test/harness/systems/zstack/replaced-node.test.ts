// The replacement of a node, whichever node gets the management VM after the installation.
import { expect, test } from 'vitest'
import replacedNode from '../../../../scenarios/zstack/replaced-node.ts'

const nothing = async () => {}
const nodes = ['first', 'new', 'other'].map(name => ({ name }))

/** Returns the faults in their order. `seenByNew` is where the new node's console says that the VM runs. */
async function faultsWith(elected, seenByNew = elected) {
  let runsOn = 'first'
  const faults = []
  const cluster = {
    nodes,
    target: {},
    async inject({ kind, node, parameters }) {
      faults.push(kind === 'power-off' ? `power off ${node}` : `move to ${parameters.to}`)
      runsOn = parameters.to ?? (node === 'first' ? 'other' : 'first')
      return { heal: nothing, [Symbol.dispose]() {} }
    },
  }
  const story = {
    async requireKnownState() {},
    requireNoDoubt() {},
    async expect(title) {
      if (String(title).includes('install on')) runsOn = elected
      return String(title).includes('status-conf') ? { Node: [] } : undefined
    },
  }
  const zstack = {
    cluster,
    story,
    timeouts: {},
    primary: async () => nodes.find(({ name }) => name === runsOn),
    othersThan: node => nodes.filter(other => other !== node),
    async expectHealthy(primary, { by = primary }) {
      const seen = by.name === 'new' ? seenByNew : runsOn
      if (seen !== primary.name) throw new Error(`${by.name} sees the VM on ${seen}`)
    },
    expectAcknowledged: nothing,
    expectHostsConnected: nothing,
    expectMovedFrom: nothing,
    expectOn: nothing,
    expectRuns: nothing,
    expectStatus: nothing,
    expectSteady: nothing,
  }
  await replacedNode.body({ zstack, cluster, stage() {} })
  return faults
}

test.each([
  ['first', ['power off first', 'move to new']],
  ['other', ['power off other', 'move to new']],
  ['new', ['move to first', 'power off first', 'move to new']],
])('if the %s node gets the VM, a failover still needs the vote of the new node', async (elected, faults) => {
  expect(await faultsWith(elected)).toEqual(faults)
})

test('the scenario fails if the new node disagrees about where the VM runs', async () => {
  await expect(faultsWith('other', 'first')).rejects.toThrow('new sees the VM on first')
})
