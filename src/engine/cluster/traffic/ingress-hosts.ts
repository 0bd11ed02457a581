import { hostnameCovers } from '../../add-ons/ingress/gateway/attach'
import { matchesHostname } from '../../add-ons/ingress/host-names'
import { classNameOf } from '../../add-ons/ingress/nginx/classes'
import type { Gateway, HTTPRoute } from '../../api/generated/gateway-v1'
import type { Ingress, IngressClass } from '../../api/generated/networking-v1'
import { type KubeObject, keyOf, type ResourceRef } from '../../api/object'
import { GATEWAYS, GRPCROUTES, HTTPROUTES, INGRESSCLASSES, INGRESSES } from '../../api/resources'
import { storagePrefix } from '../../control-plane/apiserver/storage/keys'
import type { ClusterSpec } from '../../lab/spec/spec'
import type { NameHop } from '../../lab/traffic/hops'
import type { PublicAddresses } from '../../node/network/public-addresses'
import type { Simulation } from '../../sim/simulation'
import type { ParsedUrl } from '../../userland/net/url'
import { newestMember } from '../etcd-members'

const nodePortMin = 30_000

/** Lists all objects of a resource, directly from etcd. */
type ListObjects = <T extends KubeObject>(ref: ResourceRef<T>) => readonly T[]

/**
 * The Ingress or Gateway that serves a host, as shown in a request trace, and the address that the
 * host's DNS record would have.
 */
export type IngressHost = Pick<NameHop, 'gate' | 'className' | 'fault'> & {
  readonly address?: string
}

/**
 * Finds the Ingress or Gateway that serves a host name. The lab has no public DNS records for such
 * hosts, so its test requests take the address from the objects' status. Results are cached by host
 * until the next etcd write.
 */
export class IngressHostResolver {
  readonly #spec: ClusterSpec
  readonly #sim: Simulation
  readonly #publicNames: PublicAddresses
  readonly #hostCache = new Map<string, IngressHost | undefined>()
  /** What test requests last found for each host that had an address. */
  readonly #records = new Map<string, IngressHost>()
  #revision = 0

  constructor(sim: Simulation, spec: ClusterSpec, publicNames: PublicAddresses) {
    this.#sim = sim
    this.#spec = spec
    this.#publicNames = publicNames
  }

  /** Looks up a host in the simulated public DNS. Undefined if it has no record. */
  address(host: string): string | undefined {
    return this.#publicNames.resolve(host)
  }

  /**
   * Like `find`, for a test request. A DNS record would outlast etcd, and the address in the status,
   * which a controller removes when it stops. Call it only inside the run, because it remembers the
   * address.
   */
  resolve(host: string): IngressHost | undefined {
    const found = this.find(host)
    const record = this.#records.get(host)
    if (!found && !newestMember(this.#sim, this.#spec)) return record
    if (found?.address !== undefined) this.#records.set(host, found)
    return found?.fault === 'no controller' && record?.gate === found.gate ? record : found
  }

  /**
   * Finds the Ingress or Gateway for a host, preferring one with an address. Undefined if none
   * matches or no etcd member runs.
   */
  find(host: string): IngressHost | undefined {
    const member = newestMember(this.#sim, this.#spec)
    if (!member) return undefined
    if (member.revision !== this.#revision) this.#hostCache.clear()
    this.#revision = member.revision
    if (this.#hostCache.has(host)) return this.#hostCache.get(host)
    const found = findIngressHost(host, this.#list)
    // A load balancer may have a DNS name instead of an address, for which the host is a CNAME.
    const address = found?.address && this.address(found.address)
    const resolved = address ? { ...found, address } : found
    this.#hostCache.set(host, resolved)
    return resolved
  }

  /** Returns the port at which the address of `found` serves a URL: the URL's own one, if it may. */
  portFor({ gate, address = '' }: IngressHost, { scheme, port }: ParsedUrl): number {
    // A port mapping or a node port may lead to the controller.
    const isNodePort = port >= nodePortMin && this.#sim.machine(address) !== undefined
    if (isNodePort || address === '127.0.0.1') return port
    const gateway = this.#list<Gateway>(GATEWAYS).find((one) => gate === `Gateway ${keyOf(one)}`)
    if (!gateway) return scheme === 'https' ? 443 : 80
    const listeners = gateway.spec.listeners.filter((one) => one.protocol === scheme.toUpperCase())
    return (listeners.find((one) => one.port === port) ?? listeners[0])?.port ?? port
  }

  readonly #list: ListObjects = ({ group, resource }) => {
    const stored = newestMember(this.#sim, this.#spec)?.peek(storagePrefix(group, resource)) ?? []
    return stored.map(({ value }) => value as never)
  }
}

function findIngressHost(host: string, list: ListObjects): IngressHost | undefined {
  const candidates = [...ingressesFor(host, list), ...gatewaysFor(host, list)]
  return candidates.find(({ address }) => address !== undefined) ?? candidates[0]
}

function ingressesFor(host: string, list: ListObjects): IngressHost[] {
  const matching = list<Ingress>(INGRESSES).filter(({ spec }) =>
    spec?.rules?.some((rule) => rule.host && matchesHostname(rule.host, host)),
  )
  return matching.map((ingress) => {
    const { ip, hostname } = ingress.status?.loadBalancer?.ingress?.[0] ?? {}
    // kind's controller publishes `localhost`, but curl's `--resolve` needs an IP address.
    const address = ip ?? (hostname === 'localhost' ? '127.0.0.1' : hostname)
    const gate = `Ingress ${keyOf(ingress)}`
    if (address !== undefined) return { gate, address }
    const className = classNameOf(ingress)
    if (className === undefined) return { gate, fault: 'no class' }
    const classExists = list<IngressClass>(INGRESSCLASSES).some((ingressClass) => {
      return ingressClass.metadata.name === className
    })
    const usesClassAnnotation = ingress.spec?.ingressClassName === undefined
    return {
      gate,
      className,
      fault: classExists || usesClassAnnotation ? 'no controller' : 'unknown class',
    }
  })
}

function gatewaysFor(host: string, list: ListObjects): IngressHost[] {
  const routes = [...list<HTTPRoute>(HTTPROUTES), ...list(GRPCROUTES)] as readonly HTTPRoute[]
  const parentKeys = new Set(
    routes
      .filter(({ spec }) => spec.hostnames?.some((hostname) => hostnameCovers(hostname, host)))
      .flatMap(({ spec, metadata }) =>
        (spec.parentRefs ?? []).map((ref) => `${ref.namespace ?? metadata.namespace}/${ref.name}`),
      ),
  )
  const matching = list<Gateway>(GATEWAYS).filter(
    (gateway) =>
      parentKeys.has(keyOf(gateway)) ||
      gateway.spec.listeners.some(({ hostname }) => hostname && hostnameCovers(hostname, host)),
  )
  return matching.map((gateway) => {
    const address = gateway.status?.addresses?.[0]?.value
    const gate = `Gateway ${keyOf(gateway)}`
    if (address !== undefined) return { gate, address }
    return { gate, className: gateway.spec.gatewayClassName, fault: 'no controller' }
  })
}
