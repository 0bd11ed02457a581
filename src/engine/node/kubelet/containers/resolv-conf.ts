import type { Pod } from '../../../api/generated/core-v1'
import type { KubeletConfiguration } from '../configuration'
import { withParseCache } from '../parse-cache'

interface DnsSettings {
  readonly nameservers: readonly string[]
  readonly searches: readonly string[]
  readonly options: readonly string[]
}

type Warn = (reason: 'DNSConfigForming' | 'MissingClusterDNS', message: string) => void

const nameserversMax = 3
const searchesMax = 32
const searchLineMax = 2048
const missingClusterDns =
  'kubelet does not have ClusterDNS IP configured and cannot create Pod using "ClusterFirst" policy. Falling back to "Default" policy.'
/** The settings of the Default policy if `resolvConf` is empty. */
const localSettings: DnsSettings = { nameservers: ['127.0.0.1'], searches: ['.'], options: [] }
const emptySettings: DnsSettings = { nameservers: [], searches: [], options: [] }

/**
 * Returns a pod's `/etc/resolv.conf` according to its dnsPolicy and dnsConfig, like the kubelet's
 * `GetPodDNS`. `nodeFile` is the content of the file that `resolvConf` names.
 */
export function podResolvConf(
  pod: Pod,
  { configuration, nodeFile }: { configuration: KubeletConfiguration; nodeFile: string },
  warn: Warn,
): string {
  const { namespace = 'default' } = pod.metadata
  const { dnsConfig, dnsPolicy = 'ClusterFirst', hostNetwork } = pod.spec
  const usesNodeDns = dnsPolicy === 'Default' || (dnsPolicy === 'ClusterFirst' && hostNetwork)
  const node = parseNodeSettings(nodeFile)
  let base = configuration.resolvConf === '' ? localSettings : node
  if (dnsPolicy === 'None') base = emptySettings
  else if (!usesNodeDns) {
    if (configuration.clusterDNS.length > 0) base = clusterSettings(namespace, configuration, node)
    else warn('MissingClusterDNS', missingClusterDns)
  }
  const { nameservers = [], searches = [], options = [] } = dnsConfig ?? {}
  const named = options.map(({ name = '', value }) => (value ? `${name}:${value}` : name))
  const isKept = (option: string) => !options.some(({ name }) => name === option.replace(/:.*/, ''))
  return formatResolvConf({
    nameservers: limitNameservers(unique([...base.nameservers, ...nameservers]), warn),
    searches: limitSearches(unique([...base.searches, ...searches]), warn),
    options: [...base.options.filter(isKept), ...named],
  })
}

const unique = (list: readonly string[]) => [...new Set(list)]

function limitNameservers(all: readonly string[], warn: Warn): readonly string[] {
  if (all.length <= nameserversMax) return all
  const kept = all.slice(0, nameserversMax)
  const summary = 'Nameserver limits were exceeded, some nameservers have been omitted'
  warn('DNSConfigForming', `${summary}, the applied nameserver line is: ${kept.join(' ')}`)
  return kept
}

function limitSearches(all: readonly string[], warn: Warn): readonly string[] {
  const kept = all.slice(0, searchesMax)
  while (kept.join(' ').length > searchLineMax) kept.pop()
  if (kept.length === all.length) return all
  const summary = 'Search Line limits were exceeded, some search paths have been omitted'
  warn('DNSConfigForming', `${summary}, the applied search line is: ${kept.join(' ')}`)
  return kept
}

/**
 * Returns the DNS settings for ClusterFirst. The search list resolves an unqualified name to a
 * Service in the pod's namespace.
 */
function clusterSettings(
  namespace: string,
  { clusterDNS, clusterDomain: domain }: KubeletConfiguration,
  node: DnsSettings,
): DnsSettings {
  const own = domain === '' ? [] : [`${namespace}.svc.${domain}`, `svc.${domain}`, domain]
  return { nameservers: clusterDNS, searches: [...own, ...node.searches], options: ['ndots:5'] }
}

const parseNodeSettings = withParseCache((text): DnsSettings => {
  const lines = text.split('\n').map((line) => line.trim().split(/\s+/))
  const linesOf = (key: string) => lines.filter(([name]) => name === key)
  const searches = linesOf('search').at(-1)?.slice(1) ?? []
  return {
    nameservers: linesOf('nameserver').flatMap((words) => words.slice(1, 2)),
    searches: searches.map((domain) => domain.replace(/\.$/, '')).filter(Boolean),
    options: linesOf('options').flatMap((words) => words.slice(1)),
  }
})

/** Formats DNS settings as a resolv.conf, as containerd writes it. */
function formatResolvConf({ nameservers, searches, options }: DnsSettings): string {
  const lines = [
    ...(searches.length > 0 ? [`search ${searches.join(' ')}`] : []),
    ...nameservers.map((address) => `nameserver ${address}`),
    ...(options.length > 0 ? [`options ${options.join(' ')}`] : []),
  ]
  return lines.map((line) => `${line}\n`).join('')
}
