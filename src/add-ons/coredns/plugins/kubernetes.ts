import {
  type LabelRequirement,
  matchesLabels,
  parseLabelSelector,
} from '../../../api/machinery/selectors'
import type { DnsRecord } from '../../../userland/dns/message'
import type { ClusterRecords } from '../cluster-records'
import type { Directive } from '../corefile'
import {
  type Answer,
  after,
  authoritative,
  type Handler,
  isPassedOn,
  once,
  type Plugin,
  type Query,
  replyOf,
  unknownProperty,
  wrongCount,
} from '../plugin'
import { CorefileFault, faultAt } from '../tokens'
import { addressOfReverse, isReverse, isWithin, type ZoneKey, zoneOf, zonesOf } from '../zones'
import { type Found, Names, type Naming } from './cluster-names'

const aliasesMax = 10
const ttlMax = 3_600
/**
 * Options that configure the connection to the API server. They are accepted but have no effect.
 */
const connection = /^(endpoint|tls|kubeconfig|startup_timeout|apiserver_\w+|multicluster)$/

interface Settings extends Naming {
  readonly zones: readonly string[]
  readonly ttl: number
  readonly passesOn: readonly string[] | undefined
}

/**
 * CoreDNS's `kubernetes` plugin: answers queries for Services and pods from the informer caches.
 */
export const kubernetes: Plugin = (lines, { keys, around, ask }, next) => {
  const settings = settingsOf(once(lines), keys)
  const { cluster } = around
  if (settings.pods === 'verified') cluster.watchPods()
  const backend = new Backend(settings, cluster, ask)
  return (query) => {
    const zone = zoneOf(query.name, settings.zones)
    return zone === undefined ? next(query) : backend.answer(query, zone, next)
  }
}

function settingsOf(line: Directive, keys: readonly ZoneKey[]): Settings {
  const zones = zonesOf(line.args, keys)
  const primary = zones.find((zone) => !isReverse(zone))
  if (primary === undefined) throw new CorefileFault('non-reverse zone name must be used')
  let [ttl, pods, ignoresEmpty, usesPodNames] = [5, 'disabled', false, false]
  let passesOn: readonly string[] | undefined
  let namespaces: ReadonlySet<string> | undefined
  const selectors: {
    labels?: readonly LabelRequirement[]
    namespaces?: readonly LabelRequirement[]
  } = {}
  for (const option of line.block) {
    const { name, args, last } = option
    const [first = ''] = args
    if (name === 'pods') {
      if (args.length !== 1) wrongCount(option)
      if (!/^(disabled|verified|insecure)$/.test(first)) {
        const rule = 'must be one of: disabled, verified, insecure'
        throw new CorefileFault(`wrong value for pods: ${first},  ${rule}`)
      }
      pods = first
    } else if (name === 'ttl') {
      if (args.length === 0) wrongCount(option)
      ttl = Number(first)
      if (!/^-?\d+$/.test(first))
        throw new CorefileFault(`strconv.Atoi: parsing "${first}": invalid syntax`)
      if (ttl < 0 || ttl > ttlMax) faultAt(last, `ttl must be in range [0, ${ttlMax}]: ${ttl}`)
    } else if (name === 'fallthrough') passesOn = args.length > 0 ? zonesOf(args, []) : ['.']
    else if (name === 'namespaces') {
      if (args.length === 0) wrongCount(option)
      namespaces = new Set(args)
    } else if (name === 'ignore') ignoresEmpty = first === 'empty_service'
    else if (name === 'endpoint_pod_names') usesPodNames = true
    else if (name === 'labels' || name === 'namespace_labels') {
      const text = args.join(' ')
      const parsed = parseLabelSelector(text)
      if (!parsed.ok) {
        const what = name === 'labels' ? 'label' : 'namespace_label'
        throw new CorefileFault(
          `unable to parse ${what} selector value: '${text}': ${parsed.error}`,
        )
      }
      selectors[name === 'labels' ? 'labels' : 'namespaces'] = parsed.selector
    } else if (name !== 'noendpoints' && !connection.test(name)) unknownProperty(option)
  }
  const { labels, namespaces: namespaceLabels } = selectors
  return {
    zones,
    primary,
    ttl,
    pods: pods as Naming['pods'],
    passesOn,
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
  readonly #ask: Handler
  readonly #names: Names

  constructor(settings: Settings, cluster: ClusterRecords, ask: Handler) {
    this.#settings = settings
    this.#cluster = cluster
    this.#ask = ask
    this.#names = new Names(settings, cluster)
  }

  answer(query: Query, zone: string, next: Handler): Answer {
    const { name, type } = query
    const { passesOn } = this.#settings
    if (type === 'AXFR') return replyOf('REFUSED')
    if (name === zone && type === 'SOA') return authoritative([this.#authority(zone)])
    if (name === zone && type === 'NS') return this.#nameServers(zone)
    const found = type === 'PTR' ? this.#reverse(name, zone) : this.#names.find(name, zone, type)
    if (found === undefined) {
      if (isPassedOn(passesOn, name)) return next(query)
      const code = this.#cluster.hasSynced ? 'NXDOMAIN' : 'SERVFAIL'
      return authoritative([], { code, authority: [this.#authority(zone)] })
    }
    return after(this.#records(query, zone, found, 0), (reply) =>
      reply.answers.length > 0 ? reply : { ...reply, authority: [this.#authority(zone)] },
    )
  }

  #records(query: Query, zone: string, found: readonly Found[], depth: number): Answer {
    const { name, type } = query
    const { ttl } = this.#settings
    const record = (kind: string, data: string, owner = name): DnsRecord => ({
      name: owner,
      type: kind,
      ttl,
      data,
    })
    if (type === 'TXT') {
      const texts = found.flatMap(({ text }) => text ?? [])
      return authoritative(texts.map((text) => ({ ...record('TXT', `"${text}"`), ttl: 28_800 })))
    }
    if (type === 'PTR') return authoritative(unique(found.map(({ host }) => record('PTR', host))))
    if (type === 'SRV') return this.#services(query, found)
    const alias = found.find(({ isAlias }) => isAlias)
    if (alias && /^(A|AAAA|CNAME)$/.test(type)) {
      const own = record('CNAME', alias.host)
      if (type === 'CNAME') return authoritative([own])
      return this.#follow(query, zone, own, depth)
    }
    const isMeant = ({ host }: Found) => host.includes(':') === (type === 'AAAA')
    const addresses = type === 'A' || type === 'AAAA' ? found.filter(isMeant) : []
    return authoritative(unique(addresses.map(({ host }) => record(type, host))))
  }

  /**
   * Returns a CNAME record together with the records of its target, as far as the target resolves.
   */
  #follow(query: Query, zone: string, own: DnsRecord, depth: number): Answer {
    const target = { ...query, name: own.data }
    if (!isWithin(own.data, zone)) {
      const asked = this.#ask({ ...target, message: { ...query.message, name: own.data } })
      return after(asked, ({ answers }) => authoritative([own, ...answers]))
    }
    const found = depth < aliasesMax ? this.#names.find(own.data, zone, query.type) : undefined
    if (!found) return authoritative([])
    return after(this.#records(target, zone, found, depth + 1), ({ answers }) =>
      authoritative(answers.length > 0 ? [own, ...answers] : []),
    )
  }

  /**
   * Builds one SRV record per host and port, with the hosts' addresses in the additional section.
   */
  #services({ name }: Query, found: readonly Found[]): Answer {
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

  #reverse(name: string, zone: string): readonly Found[] | undefined {
    const address = addressOfReverse(name)
    return address === undefined
      ? this.#names.find(name, zone, 'PTR') && []
      : this.#names.behind(address)
  }

  #nameServers(zone: string): Answer {
    const { ttl } = this.#settings
    const servers = this.#names.nameServers()
    return authoritative(
      servers.map(({ owner }) => ({ name: zone, type: 'NS', ttl, data: owner })),
      {
        additional: servers.map(({ owner, host }) => ({ name: owner, type: 'A', ttl, data: host })),
      },
    )
  }

  #authority(zone: string): DnsRecord {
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
