// Finds the streams whose address no Service, Ingress or Gateway has any more. A deleted object has
// no entry in the diagnosis.
import type { Service } from '#engine/api/generated/core-v1'
import { keyOf } from '#engine/api/object'
import { anyWorker } from '#engine/lab/commands/commands'
import { balancerAddresses } from '#engine/lab/entrances/addresses'
import type { EntryPoint } from '#engine/lab/entrances/entry-points'
import { perSession } from '../../session/owners/stores'
import { derive } from '../../session/sources/derive'
import { viewsOf } from '../cluster/views'

const NODE_PORT_MIN = 30_000

interface Address {
  /** `anyWorker` also stands for one machine's name or IP address. */
  readonly host: string
  readonly port: number
}

interface GoneAddress {
  /** The id of the entrance that last had it, or '' for a node port of an unknown Service. */
  readonly owner: string
  /** `Port` if a Service still has the host. */
  readonly part: 'Address' | 'Port'
}

function serviceHasHost(service: Service, host: string): boolean {
  const { name, namespace } = service.metadata
  const { clusterIP, externalIPs = [] } = service.spec
  return (
    `${name}.${namespace}.svc.cluster.local.`.startsWith(`${host}.`) ||
    [clusterIP, ...externalIPs, ...balancerAddresses(service)].includes(host)
  )
}

function serviceHas(service: Service, { host, port }: Address): boolean {
  const { ports = [] } = service.spec
  if (host === anyWorker) return ports.some(({ nodePort }) => nodePort === port)
  return serviceHasHost(service, host) && ports.some((one) => one.port === port)
}

const entryPointHas = ({ address, urls }: EntryPoint, { host }: Address): boolean =>
  address === host || urls.some((url) => url.split('/')[0] === host)

/** By the streams' URLs. */
export const goneAddressesOf = perSession((session) => {
  const { lab, cluster } = session
  const { entryPoints } = viewsOf(session)
  const visited = derive([lab], () => {
    const { traffic = [], machines = [] } = lab.get() ?? {}
    return traffic.map(({ url }) => {
      const [, host = '', port = url.startsWith('https:') ? 443 : 80] =
        /^(?:\w+:\/\/)?([^/:]+)(?::(\d+))?/.exec(url) ?? []
      const isMachine = machines.some(({ id, ip }) => host === id || host === ip)
      return { url, host: isMachine ? anyWorker : host, port: Number(port) }
    })
  })
  // An address that never was an entrance's may be a pod's, or lie outside the cluster.
  const owners = new Map<string, string>()
  return derive([visited, cluster.services, entryPoints], () => {
    const gone: { [url: string]: GoneAddress } = {}
    for (const { url, ...address } of visited.get()) {
      const gate = [...entryPoints.get().values()].find((one) => entryPointHas(one, address))
      const service = cluster.services.all().find((one) => serviceHas(one, address))
      const isNodePort = address.host === anyWorker && address.port >= NODE_PORT_MIN
      if (gate) owners.set(url, `${gate.kind} ${gate.namespace}/${gate.name}`)
      else if (service) owners.set(url, `Service ${keyOf(service)}`)
      else if (owners.has(url) || isNodePort) {
        const hasHost = cluster.services.all().some((one) => serviceHasHost(one, address.host))
        gone[url] = { owner: owners.get(url) ?? '', part: hasHost ? 'Port' : 'Address' }
      }
    }
    return gone
  })
})
