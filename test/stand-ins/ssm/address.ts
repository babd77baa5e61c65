// The virtual address: whoever is active has it on the public card, and tells the network so.
// On loopback every address exists already, and belongs to the server that listens on it.
import { networkInterfaces } from 'node:os'
import { setTimeout as delay } from 'node:timers/promises'
import { run } from './run.ts'
import { settings } from './settings.ts'

/** A card whose port is dead is up, but not running: Node leaves it out. */
export const linkIsUp = (): boolean => settings.loopback !== undefined || 'public' in networkInterfaces()

export async function takeAddress(): Promise<void> {
  if (settings.loopback) return
  if (!hasAddress()) await run('ip', 'address', 'add', `${settings.vip}/24`, 'dev', 'public')
  if (settings.broken !== 'vip-stays') void announce()
}

export async function dropAddress(): Promise<void> {
  if (hasAddress()) await run('ip', 'address', 'delete', `${settings.vip}/24`, 'dev', 'public')
}

const hasAddress = (): boolean => networkInterfaces().public?.some(({ address }) => address === settings.vip) ?? false

// Node has no raw sockets, and every Debian has Perl. Gratuitous ARP, as the cluster's own address agent sends it.
const arp = `
  socket(my $card, 17, 3, 0) or die $!;
  my ($index, $mac, $ip) = ($ARGV[0], pack("H*", $ARGV[1]), pack("C4", split /\\./, $ARGV[2]));
  my $frame = "\\xff" x 6 . $mac . pack("n n n C C n", 0x0806, 1, 0x0800, 6, 4, 1) . $mac . $ip . "\\xff" x 6 . $ip;
  send($card, $frame, 0, pack("S n i S C C a8", 17, 0x0806, $index, 1, 0, 6, "\\xff" x 6)) or die $!;`

async function announce(): Promise<void> {
  const link = await run('ip', '-o', 'link', 'show', 'public')
  const [, index = '', mac = ''] = /^(\d+):.*link\/ether (\S+)/s.exec(link) ?? []
  for (let time = 0; time < 5 && hasAddress(); time++) {
    await run('perl', '-e', arp, index, mac.replaceAll(':', ''), settings.vip)
    await delay(200)
  }
}
