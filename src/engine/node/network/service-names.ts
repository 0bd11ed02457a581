import { resolveServiceHost, type ServiceHost } from '../../api/networking/service-host'
import type { RuleTable } from './rule-table'

const podName = /^(\d+)-(\d+)-(\d+)-(\d+)\.[^.]+\.pod(?:\.cluster\.local\.?)?$/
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
  const [, ...pod] = podName.exec(host) ?? []
  if (pod.length > 0) return [pod.join('.')]
  const found = resolveServiceHost(host, namespace).map((service) => find(rules, service, 0))
  return found.find((addresses) => addresses.length > 0) ?? []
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

function find(rules: RuleTable, service: ServiceHost, depth: number): readonly string[] {
  const key = `${service.namespace}/${service.name}`
  if (service.hostname !== undefined) return endpoints(rules, key, service.hostname)
  const { addresses = [], externalName } = rules.name(key) ?? {}
  if (!externalName) return addresses
  // An alias is fully qualified, so the search list doesn't apply.
  if (podName.test(`${externalName}.`)) return resolveClusterName(rules, externalName, '')
  const [alias] = resolveServiceHost(`${externalName}.`, '')
  return alias && depth < aliasesMax ? find(rules, alias, depth + 1) : []
}

/** Returns the addresses of the ready endpoints whose hostname, or else dashed address, is `host`. */
function endpoints(rules: RuleTable, service: string, host: string): readonly string[] {
  return rules
    .slices(service)
    .flatMap(({ endpoints: all }) => all ?? [])
    .filter(({ conditions }) => conditions?.ready !== false)
    .filter(({ hostname, addresses: [ip = ''] }) => (hostname ?? ip.replaceAll('.', '-')) === host)
    .flatMap(({ addresses }) => addresses.slice(0, 1))
}
