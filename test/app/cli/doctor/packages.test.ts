// `haywire doctor` names each distribution's own packages.
import { expect, test } from 'vitest'
import { familyOf, howToInstall } from '../../../../app/cli/doctor/packages.ts'

const apt = 'sudo apt-get install --no-install-recommends'

test.each([
  ['ID=debian', ['docker-compose'], `${apt} docker-compose`],
  ['ID=ubuntu\nID_LIKE=debian', ['docker.io', 'docker-compose'], `${apt} docker.io docker-compose-v2`],
  [
    'ID=linuxmint\nID_LIKE="ubuntu debian"',
    ['chromium-headless-shell'],
    'install Google Chrome, or run: npx playwright-core install --with-deps chromium',
  ],
  ['ID="rhel"', ['openssh-client', 'fonts-wqy-microhei'], "sudo dnf install openssh-clients 'font(:lang=zh-cn)'"],
  [
    'ID="rocky"\nID_LIKE="rhel centos fedora"',
    ['docker.io', 'iptables'],
    "sudo dnf install iptables; and add Docker's repository (https://docs.docker.com/engine/install/), then as root: dnf install docker-ce",
  ],
])('on %j, %j', (osRelease, packages, command) => {
  expect(howToInstall(packages, { root: false, apt: osRelease.includes('debian'), family: familyOf(osRelease) })).toBe(
    command,
  )
})
