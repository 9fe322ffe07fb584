// WebSocket, relays, AutoNAT v2 and hole punching; ../README.md describes the options.
import { multiaddr } from '@multiformats/multiaddr'

// The modules are loaded only with options, so that they do not count in the benchmarks of plain TCP.
export async function reachOptions (text) {
  if (text === undefined) return { transports: [] }
  const { listen = ['/ip4/127.0.0.1/tcp/0'], announce = [], relay, autonat, punch } = JSON.parse(text)
  const { webSockets } = await import('@libp2p/websockets')
  const { circuitRelayServer, circuitRelayTransport } = await import('@libp2p/circuit-relay-v2')
  const services = {}
  if (relay) services.relay = circuitRelayServer({ reservations: { applyDefaultLimit: relay !== 'unlimited' } })
  if (autonat) services.autonat = (await import('@libp2p/autonat-v2')).autoNATv2()
  if (punch) services.dcutr = (await import('@libp2p/dcutr')).dcutr()
  return { addresses: { listen, appendAnnounce: announce }, transports: [webSockets(), circuitRelayTransport()], services }
}

// js-libp2p's own ping dials again if the only connection is a limited one, which a listener behind a relay cannot do.
export async function pingOverLimited (connection) {
  const begun = Date.now()
  const sent = Buffer.from(crypto.getRandomValues(new Uint8Array(32)))
  const stream = await connection.newStream('/ipfs/ping/1.0.0', { runOnLimitedConnection: true })
  stream.send(sent)
  await stream.close()
  const received = []
  for await (const chunk of stream) received.push(chunk.subarray())
  if (!sent.equals(Buffer.concat(received))) throw new Error('wrong response to a ping')
  return Date.now() - begun
}

export const reachVerbs = node => ({
  reserve: async ({ address }) => {
    await node.components.transportManager.listen([multiaddr(`${address}/p2p-circuit`)])
    return { address: `${address}/p2p-circuit/p2p/${node.peerId}` }
  },
  // js-libp2p announces a public address only after AutoNAT has confirmed it.
  addresses: async () => node.getMultiaddrs().map(address => address.toString()),
  protocols: async () => node.getProtocols()
})
