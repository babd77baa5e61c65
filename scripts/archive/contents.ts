// What the offline archive has, and what it leaves out.

/** Of this repository, as Git's pathspecs. */
export const ownFiles: string[] = [
  ...'app bin bootstrap clusters containers docs examples harness presets reports scenarios'.split(' '),
  ...'*.md LICENSE package.json package-lock.json'.split(' '),
]

/** Program → Debian package. Haywire calls these, or its manual asks the user to. */
export const programs: Record<string, string> = {
  curl: 'curl',
  'fc-list': 'fontconfig',
  ipmitool: 'ipmitool',
  jq: 'jq',
  openssl: 'openssl',
  ping: 'iputils-ping',
  ssh: 'openssh-client',
  'ssh-add': 'openssh-client',
  'ssh-agent': 'openssh-client',
  'ssh-keygen': 'openssh-client',
  'ssh-keyscan': 'openssh-client',
  virsh: 'libvirt-clients',
}

export const debianPackages: string[] = [
  ...new Set(Object.values(programs)),
  'chromium-headless-shell',
  'libatomic1',
  'fonts-dejavu-core',
  'fonts-wqy-microhei',
  // For the licence texts to which the other packages refer.
  'base-files',
]

export const leftOut: string = `Not in the archive:
- A container engine and images, for twins, labs, compose files and the sidecars of pods
- Java, for Allure's HTML report. All other reports are written
- kubectl, fence agents and Ansible
- Database clients such as psql, and other programs and packages that your target file calls`

export function instructionsFor(name: string): string {
  return `${name}

Haywire for a site without internet. It needs Linux on x86-64 with glibc 2.28 or newer, and no root.
In this folder, run:

  export PATH="$PWD/bin:$PATH:$PWD/runtime/bin"
  haywire doctor

The manual is in docs/. Start with docs/guides/offline.md.

${leftOut}

Licences: LICENSE for Haywire, each folder in node_modules/ for Node and the npm packages, and licences/ for runtime/.
runtime/ is made of the Debian 12 packages in licences/packages.txt. Their sources are at https://snapshot.debian.org/.
One file is modified: Chromium's executable has another path to its loader.
`
}
