import type { Service } from '../../../api/generated/core-v1'
import type { Endpoint } from '../../../api/generated/discovery-v1'
import { type ClusterRecords, isServed } from '../cluster-records'
import { isAddress } from '../zones'

/** One result of a name lookup, from which DNS records are built. CoreDNS's `msg.Service`. */
export interface NameResult {
  /** An IP address, or the target name of a CNAME or PTR record. */
  readonly host: string
  /** The host's own DNS name, which SRV and NS records point to. */
  readonly owner: string
  readonly port?: number
  readonly isAlias?: true
  readonly text?: string
}

/** The options of the `kubernetes` plugin that determine which names exist. */
export interface NamingOptions {
  /** The plugin's first zone that is not a reverse zone, typically `cluster.local.`. */
  readonly primary: string
  readonly pods: 'disabled' | 'verified' | 'insecure'
  readonly ignoresEmpty: boolean
  /** The `endpoint_pod_names` option: an endpoint without a hostname is named after its pod. */
  readonly usesPodNames: boolean
  readonly selects: (service: Service) => boolean
  readonly exposes: (namespace: string, cluster: ClusterRecords) => boolean
}

/** The version of the Kubernetes DNS specification, served in the `dns-version` TXT record. */
const schemaVersion = '1.1.0'
const dnsService = 'kube-system/kube-dns'
const noRecords: readonly NameResult[] = []

/**
 * The parts of a queried name: `_port._protocol.service.namespace.svc` or
 * `host.service.namespace.svc`.
 */
interface ParsedName {
  readonly namespace: string
  readonly service: string
  readonly host?: string
  readonly port?: string
  readonly protocol?: string
}

/**
 * Looks up the names of Services and pods, like `findServices` and `findPods` in CoreDNS's
 * `kubernetes` plugin. A result is undefined if the name doesn't exist, and empty if it exists but
 * has no records.
 */
export class ClusterNames {
  readonly #naming: NamingOptions
  readonly #cluster: ClusterRecords

  constructor(naming: NamingOptions, cluster: ClusterRecords) {
    this.#naming = naming
    this.#cluster = cluster
  }

  find(name: string, zone: string, type: string): readonly NameResult[] | undefined {
    const base = name === zone ? '' : name.slice(0, -zone.length - 1)
    if (type === 'TXT' && base === 'dns-version') {
      return [{ host: '', owner: name, text: schemaVersion }]
    }
    if (base === 'ns.dns') return this.nameServers()
    const labels = base === '' ? [] : base.split('.')
    const kind = labels.pop()
    if (kind === undefined) return noRecords
    if (kind !== 'svc' && kind !== 'pod') return undefined
    const namespace = labels.pop()
    if (namespace === undefined) return noRecords
    if (!this.#naming.exposes(namespace, this.#cluster)) return undefined
    const service = labels.pop()
    if (service === undefined) return noRecords
    if (labels.length > 2) return undefined
    if (kind === 'pod') return this.#pod(namespace, service, zone)
    const [first = '', second = ''] = labels
    const stripUnderscore = (label: string) => label.replace(/^_/, '')
    return this.#service(
      {
        namespace,
        service,
        ...(labels.length === 1 ? { host: first } : {}),
        ...(labels.length === 2
          ? { port: stripUnderscore(first), protocol: stripUnderscore(second) }
          : {}),
      },
      zone,
    )
  }

  /**
   * Resolves a pod name such as `10-244-1-2.default.pod`. The pod has to exist only with `pods
   * verified`.
   */
  #pod(namespace: string, label: string, zone: string): readonly NameResult[] | undefined {
    const { pods } = this.#naming
    const isV4 = /^\d+(-\d+){3}$/.test(label)
    const host = label.replaceAll('-', isV4 ? '.' : ':')
    if (pods === 'disabled' || !isAddress(host)) return undefined
    if (pods === 'verified' && !this.#cluster.hasPod(namespace, host)) return undefined
    return [{ host, owner: `${label}.${namespace}.pod.${zone}` }]
  }

  #service(parsed: ParsedName, zone: string): readonly NameResult[] | undefined {
    const { namespace, service: name, host, port, protocol } = parsed
    const key = `${namespace}/${name}`
    const service = this.#cluster.service(key)
    if (!service || !this.#naming.selects(service)) return undefined
    const owner = `${name}.${namespace}.svc.${zone}`
    const { type, externalName = '', clusterIP, clusterIPs, ports = [] } = service.spec
    if (type === 'ExternalName') {
      if (host !== undefined || port !== undefined || isAddress(externalName)) return undefined
      const target = externalName.replace(/\.?$/, '.').toLowerCase()
      return [{ host: target, owner, isAlias: true }]
    }
    const isHeadless = clusterIP === 'None'
    if (isHeadless || host !== undefined) return nonEmpty(this.#endpoints(parsed, owner))
    if (
      this.#naming.ignoresEmpty &&
      this.#endpoints({ namespace, service: name }, owner).length === 0
    )
      return undefined
    const addresses = clusterIPs ?? (clusterIP ? [clusterIP] : [])
    return nonEmpty(
      ports
        .filter((servicePort) => matchesPort(servicePort, port, protocol))
        .flatMap((port) => addresses.map((address) => ({ host: address, owner, port: port.port }))),
    )
  }

  #endpoints(
    { namespace, service, host, port, protocol }: ParsedName,
    owner: string,
  ): NameResult[] {
    const found: NameResult[] = []
    for (const slice of this.#cluster.slices(`${namespace}/${service}`)) {
      const ports = slice.ports?.length ? slice.ports : [{}]
      for (const endpoint of slice.endpoints ?? []) {
        const label = this.#labelOf(endpoint)
        if (!isServed(endpoint) || (host !== undefined && host !== label)) continue
        const [address = ''] = endpoint.addresses
        for (const endpointPort of ports) {
          if (!matchesPort(endpointPort, port, protocol)) continue
          const result = { host: address, owner: `${label}.${owner}` }
          found.push(
            endpointPort.port === undefined ? result : { ...result, port: endpointPort.port },
          )
        }
      }
    }
    return found
  }

  /**
   * Returns an endpoint's DNS label: its hostname, else its pod's name with `endpoint_pod_names`,
   * else its address with dashes.
   */
  #labelOf({ hostname, addresses, targetRef }: Endpoint): string {
    const pod = this.#naming.usesPodNames ? targetRef?.name : undefined
    return hostname ?? pod ?? (addresses[0] ?? '').replace(/[.:]/g, '-').replace(/-$/, '-0')
  }

  /**
   * Returns the names for a PTR query: the Service with this cluster IP, or else the endpoints with
   * this address.
   */
  findReverse(address: string): readonly NameResult[] | undefined {
    const suffix = `svc.${this.#naming.primary}`
    const nameOf = (key: string) => `${key.split('/').reverse().join('.')}.${suffix}`
    const service = this.#cluster.serviceAt(address)
    if (service !== undefined) return [{ host: nameOf(service), owner: '' }]
    return nonEmpty(
      this.#cluster.endpointsAt(address).map(({ service: key, endpoint }) => {
        return { host: `${this.#labelOf(endpoint)}.${nameOf(key)}`, owner: '' }
      }),
    )
  }

  /** Returns the name server of the cluster zone, which is the `kube-dns` Service. */
  nameServers(): readonly NameResult[] {
    const host = this.#cluster.service(dnsService)?.spec.clusterIP
    if (!host) return noRecords
    return [{ host, owner: `kube-dns.kube-system.svc.${this.#naming.primary}` }]
  }
}

const nonEmpty = (found: readonly NameResult[]) => (found.length > 0 ? found : undefined)

function matchesPort(
  port: { readonly name?: string; readonly protocol?: string },
  name: string | undefined,
  protocol: string | undefined,
): boolean {
  if (name && name !== port.name?.toLowerCase()) return false
  return !protocol || protocol === (port.protocol ?? 'TCP').toLowerCase()
}
