import { resolveServiceHost } from '../../api/machinery/service-host'
import type { RuleTable } from './rule-table'

const clusterDomain = 'cluster.local'
const serviceSuffix = `.svc.${clusterDomain}`
const podName = /^(\d+)-(\d+)-(\d+)-(\d+)\.[^.]+\.pod\.cluster\.local$/
/** The maximum length of a chain of ExternalName Services, which may form a loop. */
const aliasesMax = 8

/**
 * Resolves a name such as `web`, `web.default`, `web-0.web` or `web.default.svc.cluster.local` from
 * a node's Service rules, without DNS. Empty if the name doesn't exist.
 */
export function resolveClusterName(
  rules: RuleTable,
  host: string,
  namespace: string,
): readonly string[] {
  for (const name of searchCandidates(host, namespace)) {
    const found = find(rules, name, 0)
    if (found.length > 0) return found
  }
  return []
}

/**
 * Returns the Service that a name such as `web` or `web-0.web` belongs to, even if the name has no
 * address. Undefined if there is none.
 */
export function serviceOfName(
  rules: RuleTable,
  host: string,
  namespace: string,
): { readonly key: string; readonly isHeadless: boolean } | undefined {
  for (const service of resolveServiceHost(host, namespace)) {
    const key = `${service.namespace}/${service.name}`
    const found = rules.name(key)
    if (found) return { key, isHeadless: !found.externalName && !rules.endpoints(key) }
  }
  return undefined
}

/**
 * Expands a name with a pod's search domains. A name with a trailing dot is already fully
 * qualified.
 */
function searchCandidates(host: string, namespace: string): readonly string[] {
  if (host.endsWith('.')) return [host.slice(0, -1)]
  const domains = [`${namespace}${serviceSuffix}`, serviceSuffix.slice(1), clusterDomain]
  return [...domains.map((domain) => `${host}.${domain}`), host]
}

function find(rules: RuleTable, name: string, depth: number): readonly string[] {
  const [, ...pod] = podName.exec(name) ?? []
  if (pod.length > 0) return [pod.join('.')]
  if (!name.endsWith(serviceSuffix)) return []
  const parts = name.slice(0, -serviceSuffix.length).split('.')
  const [service = '', namespace = ''] = parts.slice(-2)
  const key = `${namespace}/${service}`
  const found = rules.name(key)
  if (!found || parts.length < 2 || parts.length > 3) return []
  if (parts.length === 3) return endpoints(rules, key, parts[0] as string)
  const { addresses, externalName } = found
  if (!externalName) return addresses
  return depth < aliasesMax ? find(rules, externalName, depth + 1) : []
}

/**
 * Returns the addresses of a Service's ready endpoints with this DNS label: their hostname, or else
 * their address with dashes.
 */
function endpoints(rules: RuleTable, service: string, host: string): readonly string[] {
  return rules
    .slices(service)
    .flatMap(({ endpoints: all }) => all ?? [])
    .filter(({ conditions }) => conditions?.ready !== false)
    .filter(({ hostname, addresses: [ip = ''] }) => (hostname ?? ip.replaceAll('.', '-')) === host)
    .flatMap(({ addresses }) => addresses.slice(0, 1))
}
