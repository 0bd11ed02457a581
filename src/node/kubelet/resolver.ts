import type { Pod } from '../../api/generated/core-v1'

interface Resolver {
  readonly nameservers: readonly string[]
  readonly searches: readonly string[]
  readonly options: readonly string[]
}

/** The Service of the cluster's own name servers. */
const usualDns = '10.96.0.10'
const clusterDomain = 'cluster.local'
const nothing: Resolver = { nameservers: [], searches: [], options: [] }

/** The text of a pod's `/etc/resolv.conf`, by its dnsPolicy and dnsConfig; `machine` has its node's. */
export function resolverText(pod: Pod, machine: () => string, clusterDns = usualDns): string {
  const { namespace = 'default' } = pod.metadata
  const { dnsConfig, dnsPolicy = 'ClusterFirst', hostNetwork } = pod.spec
  const isMachines = dnsPolicy === 'Default' || (dnsPolicy === 'ClusterFirst' && hostNetwork)
  const base =
    dnsPolicy === 'None'
      ? nothing
      : isMachines
        ? machines(machine())
        : clusterResolver(namespace, clusterDns)
  const { nameservers = [], searches = [], options = [] } = dnsConfig ?? {}
  const named = options.map(({ name = '', value }) => (value ? `${name}:${value}` : name))
  const isKept = (option: string) => !options.some(({ name }) => name === option.replace(/:.*/, ''))
  return textOf({
    nameservers: unique([...base.nameservers, ...nameservers]),
    searches: unique([...base.searches, ...searches]),
    options: [...base.options.filter(isKept), ...named],
  })
}

const unique = (list: readonly string[]) => [...new Set(list)]

/** Names that nobody has to finish find Services of the pod's own namespace. */
function clusterResolver(namespace: string, clusterDns: string): Resolver {
  const services = `svc.${clusterDomain}`
  return {
    nameservers: [clusterDns],
    searches: [`${namespace}.${services}`, services, clusterDomain],
    options: ['ndots:5'],
  }
}

function machines(text: string): Resolver {
  const words = (key: string) =>
    text.split('\n').flatMap((line) => {
      const [name, ...values] = line.trim().split(/\s+/)
      return name === key ? values : []
    })
  return { nameservers: words('nameserver'), searches: words('search'), options: words('options') }
}

/** As containerd writes it. */
function textOf({ nameservers, searches, options }: Resolver): string {
  const lines = [
    ...(searches.length > 0 ? [`search ${searches.join(' ')}`] : []),
    ...nameservers.map((address) => `nameserver ${address}`),
    ...(options.length > 0 ? [`options ${options.join(' ')}`] : []),
  ]
  return lines.map((line) => `${line}\n`).join('')
}
