import type { Pod } from '../../../api/generated/core-v1'

interface DnsSettings {
  readonly nameservers: readonly string[]
  readonly searches: readonly string[]
  readonly options: readonly string[]
}

/** The default IP address of the cluster's DNS Service. */
const defaultClusterDns = '10.96.0.10'
const clusterDomain = 'cluster.local'
const emptySettings: DnsSettings = { nameservers: [], searches: [], options: [] }

/**
 * Returns a pod's `/etc/resolv.conf` according to its dnsPolicy and dnsConfig, like the kubelet's
 * `GetPodDNS`. `readNodeFile` returns the node's own resolv.conf.
 */
export function podResolvConf(
  pod: Pod,
  readNodeFile: () => string,
  clusterDns = defaultClusterDns,
): string {
  const { namespace = 'default' } = pod.metadata
  const { dnsConfig, dnsPolicy = 'ClusterFirst', hostNetwork } = pod.spec
  const usesNodeDns = dnsPolicy === 'Default' || (dnsPolicy === 'ClusterFirst' && hostNetwork)
  const base =
    dnsPolicy === 'None'
      ? emptySettings
      : usesNodeDns
        ? parseNodeSettings(readNodeFile())
        : clusterSettings(namespace, clusterDns)
  const { nameservers = [], searches = [], options = [] } = dnsConfig ?? {}
  const named = options.map(({ name = '', value }) => (value ? `${name}:${value}` : name))
  const isKept = (option: string) => !options.some(({ name }) => name === option.replace(/:.*/, ''))
  return formatResolvConf({
    nameservers: unique([...base.nameservers, ...nameservers]),
    searches: unique([...base.searches, ...searches]),
    options: [...base.options.filter(isKept), ...named],
  })
}

const unique = (list: readonly string[]) => [...new Set(list)]

/**
 * Returns the DNS settings for ClusterFirst. The search list resolves an unqualified name to a
 * Service in the pod's namespace.
 */
function clusterSettings(namespace: string, clusterDns: string): DnsSettings {
  const services = `svc.${clusterDomain}`
  return {
    nameservers: [clusterDns],
    searches: [`${namespace}.${services}`, services, clusterDomain],
    options: ['ndots:5'],
  }
}

function parseNodeSettings(text: string): DnsSettings {
  const valuesOf = (key: string) =>
    text.split('\n').flatMap((line) => {
      const [name, ...values] = line.trim().split(/\s+/)
      return name === key ? values : []
    })
  return {
    nameservers: valuesOf('nameserver'),
    searches: valuesOf('search'),
    options: valuesOf('options'),
  }
}

/** Formats DNS settings as a resolv.conf, as containerd writes it. */
function formatResolvConf({ nameservers, searches, options }: DnsSettings): string {
  const lines = [
    ...(searches.length > 0 ? [`search ${searches.join(' ')}`] : []),
    ...nameservers.map((address) => `nameserver ${address}`),
    ...(options.length > 0 ? [`options ${options.join(' ')}`] : []),
  ]
  return lines.map((line) => `${line}\n`).join('')
}
