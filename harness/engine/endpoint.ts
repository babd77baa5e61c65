// The settings that give a container the same network card after each start, as a machine has. Without them, Docker 28
// numbers the cards in a random order (moby/moby#49935) and gives them random MAC addresses (moby/moby#48808). It
// honours the MAC address only on the network that the container is created with.
import type Docker from 'dockerode'

export interface CardIdentity {
  device: string
  /** default: derived from the IPv4 address, as older engines do */
  mac?: string
}

export function endpointSettings(address: string, card?: CardIdentity): Docker.EndpointSettings {
  return {
    IPAMConfig: { IPv4Address: address },
    MacAddress: card?.mac ?? macOf(address),
    ...(card && { DriverOpts: { 'com.docker.network.endpoint.ifname': card.device } }),
  }
}

function macOf(address: string): string {
  return ['02:42', ...address.split('.').map(byte => Number(byte).toString(16).padStart(2, '0'))].join(':')
}
