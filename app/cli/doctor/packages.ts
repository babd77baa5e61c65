// Translates Debian's package names, which Haywire's code uses, for the distribution of this machine.
import { findProgram } from '../../../harness/host/programs.ts'
import { readIfThere } from '../../../harness/host/read-file.ts'

export interface Host {
  root: boolean
  apt: boolean
  /** whose package names it uses, if not Debian's */
  family?: keyof typeof differences | undefined
}

interface Packages {
  names: string[]
  /** what the distribution's own repositories cannot provide */
  advice: string[]
}

const fromDocker = (packages: string): string =>
  `add Docker's repository (https://docs.docker.com/engine/install/), then as root: dnf install ${packages}`
const fromEpel = (packages: string): string =>
  `enable EPEL (https://docs.fedoraproject.org/en-US/epel/), then as root: dnf install ${packages}`

/** Debian's name → other names, or advice. A name that is not listed is the same. */
const differences = {
  ubuntu: {
    // Ubuntu has Chromium only as a snap.
    'chromium-headless-shell': 'install Google Chrome, or run: npx playwright-core install --with-deps chromium',
    // Its docker-compose is version 1, which crashes with current engines (docker/compose#11970).
    'docker-compose': ['docker-compose-v2'],
  },
  redHat: {
    'chromium-headless-shell': fromEpel('chromium'),
    'default-jre-headless': ['java-21-openjdk-headless'],
    'docker-compose': fromDocker('docker-compose-plugin'),
    'docker.io': fromDocker('docker-ce'),
    'fonts-dejavu-core': ['dejavu-sans-fonts'],
    // The package's name changes from release to release, but dnf finds it by what it provides.
    'fonts-wqy-microhei': ['font(:lang=zh-cn)'],
    iproute2: ['iproute', 'iproute-tc'],
    'iputils-ping': ['iputils'],
    'libvirt-clients': ['libvirt-client'],
    openipmi: ['OpenIPMI-lanserv'],
    'openssh-client': ['openssh-clients'],
    procps: ['procps-ng'],
    shellcheck: fromEpel('ShellCheck'),
  },
}

export function thisHost(): Host {
  return {
    root: process.getuid?.() === 0,
    apt: findProgram('apt-get') !== undefined,
    family: familyOf(readIfThere('/etc/os-release') ?? ''),
  }
}

/** Reads os-release(5). Derivatives, such as Mint and Rocky Linux, name their origin in ID_LIKE. */
export function familyOf(osRelease: string): Host['family'] {
  if (/^ID(_LIKE)?=.*\bubuntu\b/m.test(osRelease)) return 'ubuntu'
  return /^ID(_LIKE)?=.*\b(rhel|fedora)\b/m.test(osRelease) ? 'redHat' : undefined
}

export function packagesFor(debianNames: string[], { family }: Host): Packages {
  const table: Record<string, string[] | string> = family ? differences[family] : {}
  const entries = debianNames.map(name => table[name] ?? [name])
  return {
    names: entries.filter(entry => typeof entry !== 'string').flat(),
    advice: entries.filter(entry => typeof entry === 'string'),
  }
}

/** The command that installs the packages, followed by any advice. */
export function howToInstall(debianNames: string[], host: Host): string {
  if (!host.apt && host.family !== 'redHat')
    return `install your distribution's equivalent of: ${debianNames.join(', ')}`
  const { names, advice } = packagesFor(debianNames, host)
  const install = host.family === 'redHat' ? 'dnf install' : 'apt-get install --no-install-recommends'
  const words = names.map(name => (name.includes('(') ? `'${name}'` : name)).join(' ')
  return [...(names.length > 0 ? [`${host.root ? '' : 'sudo '}${install} ${words}`] : []), ...advice].join('; and ')
}
