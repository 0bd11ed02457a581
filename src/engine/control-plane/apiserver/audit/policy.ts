// Validates and evaluates an audit policy: apiserver's `audit/policy` and `apis/audit/validation`.
import { checkDNSSubdomain } from '../../../api/kinds/checks'
import {
  type FieldError,
  invalid,
  notSupported,
  Path,
  required,
} from '../../../api/machinery/field'
import type { RequestInfo } from '../../../api/machinery/request-info'
import type { TracedUser } from '../../../api/request-trace'
import type { ConfigOf } from '../../../api/schema/config-file'
import { configStruct } from '../../../api/schema/schema'

const levels = ['None', 'Metadata', 'Request', 'RequestResponse']
const stages = ['RequestReceived', 'ResponseStarted', 'ResponseComplete', 'Panic'] as const
export type AuditStage = (typeof stages)[number]

const names = ['string'] as const
const omissions = { omitStages: names, omitManagedFields: 'bool' } as const
const groupFields = { group: 'string', resources: names, resourceNames: names } as const
const ruleFields = {
  level: 'string',
  users: names,
  userGroups: names,
  verbs: names,
  resources: [configStruct('v1.GroupResources', groupFields)],
  namespaces: names,
  nonResourceURLs: names,
  ...omissions,
} as const
export const policyFields = {
  metadata: 'raw',
  rules: [configStruct('v1.PolicyRule', ruleFields)],
  ...omissions,
} as const

type GroupResources = ConfigOf<typeof groupFields>
export type AuditRule = ConfigOf<typeof ruleFields> & {
  readonly resources?: readonly GroupResources[]
}
export type AuditPolicy = ConfigOf<typeof omissions> & { readonly rules?: readonly AuditRule[] }

export function validatePolicy({ omitStages, rules = [] }: AuditPolicy): readonly FieldError[] {
  const errors = rules.flatMap((rule, index) => validateRule(rule, Path.of('rules').index(index)))
  return [...validateStages(Path.of('omitStages'), omitStages), ...errors]
}

function validateStages(path: Path, omitted: readonly string[] = []): readonly FieldError[] {
  const detail = `allowed stages are ${stages.join(',')}`
  return omitted.flatMap((stage, index) =>
    stages.includes(stage as AuditStage) ? [] : invalid(path.index(index), stage, detail),
  )
}

function validateRule(rule: AuditRule, path: Path): readonly FieldError[] {
  const { level, nonResourceURLs = [] } = rule
  const errors: FieldError[] = []
  if (!level) errors.push(required(path.child('level')))
  else if (!levels.includes(level)) errors.push(notSupported(path.child('level'), level, levels))
  const urlsPath = path.child('nonResourceURLs')
  nonResourceURLs.forEach((url, index) => {
    const report = (detail: string) =>
      errors.push(invalid(urlsPath.index(index), url, `non-resource URL ${detail}`))
    if (url !== '*' && !url.startsWith('/')) report("rules must begin with a '/' character")
    if (url.slice(0, -1).includes('*'))
      report("wildcards '*' must be the final character of the rule")
  })
  const resourcesPath = path.child('resources')
  for (const { group, resources, resourceNames } of rule.resources ?? []) {
    if (group && group !== '*') checkDNSSubdomain(group, resourcesPath.child('group'), errors)
    if (!resourceNames?.length || resources?.length) continue
    const detail = 'using resourceNames requires at least one resource'
    errors.push(invalid(resourcesPath.child('resourceNames'), resourceNames, detail))
  }
  errors.push(...validateStages(path.child('omitStages'), rule.omitStages))
  if (nonResourceURLs.length > 0 && isResourceRule(rule)) {
    const detail = 'rules cannot apply to both regular resources and non-resource URLs'
    errors.push(invalid(urlsPath, nonResourceURLs, detail))
  }
  return errors
}

const isResourceRule = (rule: AuditRule) =>
  Boolean(rule.resources?.length || rule.namespaces?.length)

/** An empty list matches every request. */
const matchesAny = <T>(list: readonly T[] | undefined, matches: (item: T) => boolean) =>
  !list?.length || list.some(matches)

/** `user` is undefined if authentication failed. */
export function ruleMatches(
  rule: AuditRule,
  info: RequestInfo,
  user: TracedUser | undefined,
): boolean {
  const matchesUrl = (url: string) =>
    url.endsWith('*') ? info.path.startsWith(url.slice(0, -1)) : url === info.path
  return (
    (info.isResource || !isResourceRule(rule)) &&
    matchesAny(rule.users, (name) => name === user?.user) &&
    matchesAny(rule.userGroups, (group) => user?.groups.includes(group) === true) &&
    matchesAny(rule.verbs, (verb) => verb === info.verb) &&
    matchesAny(rule.namespaces, (namespace) => namespace === info.namespace) &&
    matchesAny(rule.resources, (resources) => resourceMatches(resources, info)) &&
    matchesAny(rule.nonResourceURLs, (url) => !info.isResource && matchesUrl(url))
  )
}

function resourceMatches(selected: GroupResources, info: RequestInfo): boolean {
  const { resource, subresource } = info
  const exact = subresource ? [`${resource}/${subresource}`, `*/${subresource}`] : [resource]
  return (
    ['*', info.group].includes(selected.group ?? '') &&
    matchesAny(selected.resourceNames, (name) => name === info.name) &&
    matchesAny(selected.resources, (pattern) => ['*', `${resource}/*`, ...exact].includes(pattern))
  )
}
