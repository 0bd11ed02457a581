import {
  type LabelRequirement,
  matchesLabels,
  parseLabelSelector,
} from '../../../api/machinery/selectors'
import type { DnsRecord } from '../../../userland/dns/message'
import type { ClusterRecords } from '../cluster-records'
import type { CorefileDirective } from '../corefile'
import {
  afterReply,
  authoritative,
  type DnsQuery,
  fallsThrough,
  type Handler,
  onlyDirective,
  type Plugin,
  type ReplyOrFuture,
  replyOf,
  unknownProperty,
  wrongArgCount,
} from '../plugin'
import { CorefileError, throwParseError } from '../tokens'
import { addressOfReverse, isReverse, isWithin, type ZoneKey, zoneOf, zonesOf } from '../zones'
import { ClusterNames, type NameResult, type NamingOptions } from './cluster-names'

const aliasesMax = 10
const ttlMax = 3_600
/**
 * Options that configure the connection to the API server. They are accepted but have no effect.
 */
const connectionOptions = /^(endpoint|tls|kubeconfig|startup_timeout|apiserver_\w+|multicluster)$/

interface Settings extends NamingOptions {
  readonly zones: readonly string[]
  readonly ttl: number
  readonly fallthroughZones: readonly string[] | undefined
}

/**
 * CoreDNS's `kubernetes` plugin: answers queries for Services and pods from the informer caches.
 */
export const kubernetes: Plugin = (lines, { keys, deps, lookup }, next) => {
  const settings = settingsOf(onlyDirective(lines), keys)
  const { cluster } = deps
  if (settings.pods === 'verified') cluster.watchPods()
  const backend = new Backend(settings, cluster, lookup)
  return (query) => {
    const zone = zoneOf(query.name, settings.zones)
    return zone === undefined ? next(query) : backend.answer(query, zone, next)
  }
}

function settingsOf(line: CorefileDirective, keys: readonly ZoneKey[]): Settings {
  const zones = zonesOf(line.args, keys)
  const primary = zones.find((zone) => !isReverse(zone))
  if (primary === undefined) throw new CorefileError('non-reverse zone name must be used')
  let [ttl, pods, ignoresEmpty, usesPodNames] = [5, 'disabled', false, false]
  let fallthroughZones: readonly string[] | undefined
  let namespaces: ReadonlySet<string> | undefined
  const selectors: {
    labels?: readonly LabelRequirement[]
    namespaces?: readonly LabelRequirement[]
  } = {}
  for (const option of line.block) {
    const { name, args, last } = option
    const [first = ''] = args
    if (name === 'pods') {
      if (args.length !== 1) wrongArgCount(option)
      if (!/^(disabled|verified|insecure)$/.test(first)) {
        const rule = 'must be one of: disabled, verified, insecure'
        throw new CorefileError(`wrong value for pods: ${first},  ${rule}`)
      }
      pods = first
    } else if (name === 'ttl') {
      if (args.length === 0) wrongArgCount(option)
      ttl = Number(first)
      if (!/^-?\d+$/.test(first))
        throw new CorefileError(`strconv.Atoi: parsing "${first}": invalid syntax`)
      if (ttl < 0 || ttl > ttlMax)
        throwParseError(last, `ttl must be in range [0, ${ttlMax}]: ${ttl}`)
    } else if (name === 'fallthrough')
      fallthroughZones = args.length > 0 ? zonesOf(args, []) : ['.']
    else if (name === 'namespaces') {
      if (args.length === 0) wrongArgCount(option)
      namespaces = new Set(args)
    } else if (name === 'ignore') ignoresEmpty = first === 'empty_service'
    else if (name === 'endpoint_pod_names') usesPodNames = true
    else if (name === 'labels' || name === 'namespace_labels') {
      const text = args.join(' ')
      const parsed = parseLabelSelector(text)
      if (!parsed.ok) {
        const selectorKind = name === 'labels' ? 'label' : 'namespace_label'
        throw new CorefileError(
          `unable to parse ${selectorKind} selector value: '${text}': ${parsed.error}`,
        )
      }
      selectors[name === 'labels' ? 'labels' : 'namespaces'] = parsed.selector
    } else if (name !== 'noendpoints' && !connectionOptions.test(name)) unknownProperty(option)
  }
  const { labels, namespaces: namespaceLabels } = selectors
  return {
    zones,
    primary,
    ttl,
    pods: pods as NamingOptions['pods'],
    fallthroughZones,
    ignoresEmpty,
    usesPodNames,
    selects: (service) => !labels || matchesLabels(labels, service.metadata.labels),
    exposes: (namespace, cluster) => {
      if (namespaces && !namespaces.has(namespace)) return false
      const found = cluster.namespace(namespace)
      return !!found && (!namespaceLabels || matchesLabels(namespaceLabels, found.metadata.labels))
    },
  }
}

class Backend {
  readonly #settings: Settings
  readonly #cluster: ClusterRecords
  readonly #lookup: Handler
  readonly #names: ClusterNames

  constructor(settings: Settings, cluster: ClusterRecords, lookup: Handler) {
    this.#settings = settings
    this.#cluster = cluster
    this.#lookup = lookup
    this.#names = new ClusterNames(settings, cluster)
  }

  answer(query: DnsQuery, zone: string, next: Handler): ReplyOrFuture {
    const { name, type } = query
    const { fallthroughZones } = this.#settings
    if (type === 'AXFR') return replyOf('REFUSED')
    if (name === zone && type === 'SOA') return authoritative([this.#soaRecord(zone)])
    if (name === zone && type === 'NS') return this.#nameServers(zone)
    const found = type === 'PTR' ? this.#reverse(name, zone) : this.#names.find(name, zone, type)
    if (found === undefined) {
      if (fallsThrough(fallthroughZones, name)) return next(query)
      const code = this.#cluster.hasSynced ? 'NXDOMAIN' : 'SERVFAIL'
      return authoritative([], { code, authority: [this.#soaRecord(zone)] })
    }
    return afterReply(this.#records(query, zone, found, 0), (reply) =>
      reply.answers.length > 0 ? reply : { ...reply, authority: [this.#soaRecord(zone)] },
    )
  }

  #records(
    query: DnsQuery,
    zone: string,
    found: readonly NameResult[],
    depth: number,
  ): ReplyOrFuture {
    const { name, type } = query
    const { ttl } = this.#settings
    const record = (kind: string, data: string, owner = name): DnsRecord => ({
      name: owner,
      type: kind,
      ttl,
      data,
    })
    if (type === 'TXT') {
      const strings = found.flatMap(({ text }) => text ?? [])
      return authoritative(strings.map((text) => ({ ...record('TXT', `"${text}"`), ttl: 28_800 })))
    }
    if (type === 'PTR') return authoritative(unique(found.map(({ host }) => record('PTR', host))))
    if (type === 'SRV') return this.#srvRecords(query, found)
    const alias = found.find(({ isAlias }) => isAlias)
    if (alias && /^(A|AAAA|CNAME)$/.test(type)) {
      const cname = record('CNAME', alias.host)
      if (type === 'CNAME') return authoritative([cname])
      return this.#followCname(query, zone, cname, depth)
    }
    const matchesFamily = ({ host }: NameResult) => host.includes(':') === (type === 'AAAA')
    const addresses = type === 'A' || type === 'AAAA' ? found.filter(matchesFamily) : []
    return authoritative(unique(addresses.map(({ host }) => record(type, host))))
  }

  /**
   * Returns a CNAME record together with the records of its target, as far as the target resolves.
   */
  #followCname(query: DnsQuery, zone: string, cname: DnsRecord, depth: number): ReplyOrFuture {
    const target = { ...query, name: cname.data }
    if (!isWithin(cname.data, zone)) {
      const targetReply = this.#lookup({
        ...target,
        message: { ...query.message, name: cname.data },
      })
      return afterReply(targetReply, ({ answers }) => authoritative([cname, ...answers]))
    }
    const found = depth < aliasesMax ? this.#names.find(cname.data, zone, query.type) : undefined
    if (!found) return authoritative([])
    return afterReply(this.#records(target, zone, found, depth + 1), ({ answers }) =>
      authoritative(answers.length > 0 ? [cname, ...answers] : []),
    )
  }

  /**
   * Builds one SRV record per host and port, with the hosts' addresses in the additional section.
   */
  #srvRecords({ name }: DnsQuery, found: readonly NameResult[]): ReplyOrFuture {
    const { ttl } = this.#settings
    const served = found.filter(({ isAlias }) => !isAlias)
    const weight = Math.max(1, Math.floor(100 / Math.max(1, served.length)))
    const withPorts = served.filter(({ port }) => port !== undefined)
    return authoritative(
      unique(
        withPorts.map(({ port, owner }) => {
          return { name, type: 'SRV', ttl, data: `0 ${weight} ${port} ${owner}` }
        }),
      ),
      {
        additional: unique(
          withPorts.map(({ host, owner }) => {
            return { name: owner, type: host.includes(':') ? 'AAAA' : 'A', ttl, data: host }
          }),
        ),
      },
    )
  }

  #reverse(name: string, zone: string): readonly NameResult[] | undefined {
    const address = addressOfReverse(name)
    return address === undefined
      ? this.#names.find(name, zone, 'PTR') && []
      : this.#names.findReverse(address)
  }

  #nameServers(zone: string): ReplyOrFuture {
    const { ttl } = this.#settings
    const servers = this.#names.nameServers()
    return authoritative(
      servers.map(({ owner }) => ({ name: zone, type: 'NS', ttl, data: owner })),
      {
        additional: servers.map(({ owner, host }) => ({ name: owner, type: 'A', ttl, data: host })),
      },
    )
  }

  #soaRecord(zone: string): DnsRecord {
    const { ttl } = this.#settings
    const [server, mail] = ['ns.dns.', 'hostmaster.'].map((label) => label + zone)
    const data = `${server} ${mail} ${this.#cluster.serial} 7200 1800 86400 ${ttl}`
    return { name: zone, type: 'SOA', ttl: Math.min(ttl, 300), data }
  }
}

function unique(records: readonly DnsRecord[]): readonly DnsRecord[] {
  if (records.length < 2) return records
  const seen = new Set<string>()
  return records.filter(({ name, data }) => {
    const key = `${name} ${data}`
    const isNew = !seen.has(key)
    seen.add(key)
    return isNew
  })
}
