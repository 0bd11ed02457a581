// Finds the wires of a rule of an Ingress, an HTTPRoute or a GRPCRoute.

import type { GRPCRouteMatch, HTTPRoute, HTTPRouteMatch } from '#engine/api/generated/gateway-v1'
import type { KubeObject } from '#engine/api/object'
import type { NameReference } from '#engine/explain/references/reference'
import { referencesOf } from '#engine/explain/references/references'
import type { FieldPath } from '#engine/lab/diagnosis/diagnosis'
import type { PicturePart } from '#engine/lab/lessons/mark'
import { groupBy } from '#engine/std/group-by'
import { childAt } from '#engine/std/plain-object'
import type { AppGraph } from './graph'
import { idOf, nodeId } from './node-id'
import { MARKED, NO_SUCH_RULE, type RuleMarks, type RulePart, UNMARKED } from './rule-marks'

export function routeMarks(route: KubeObject, mark: PicturePart, { edges }: AppGraph): RuleMarks {
  const path = pathOf(mark)
  const backends = [...referencesOf(route)]
    .filter((one): one is NameReference => 'name' in one && !!one.name)
    .filter((backend) => path.every((key, at) => key === backend.path[at]))
  const targetOf = ({ type, namespace = route.metadata.namespace, name = '' }: NameReference) =>
    nodeId({ type, namespace: namespace ?? '', name })

  const parts: { [id: string]: RulePart } = { [idOf(route)]: MARKED }
  for (const [target, group] of groupBy(backends, targetOf)) {
    const label = [...new Set(group.map((backend) => labelOf(route, backend)))].join(', ')
    parts[`${idOf(route)} routes ${target}`] = { isMarked: true, label }
    parts[target] = MARKED
    for (const { id, from, to } of edges) if (from === target) parts[id] = parts[to] = UNMARKED
  }

  const texts = backends.map((backend) => {
    const port = backend.parts?.[0]?.value
    return `${labelOf(route, backend)} → ${backend.name}${port ? `:${port}` : ''}`
  })
  const exists = path.reduce<unknown>(childAt, route) !== undefined
  return {
    field: path.join('.').replace(/\.(\d+)/g, '[$1]'),
    text: texts.join('; ') || (exists ? 'It names no Service as a backend.' : NO_SUCH_RULE),
    parts,
  }
}

function pathOf({ part, item }: PicturePart): FieldPath {
  const indexes = item?.split('.').map(Number) ?? []
  if (part !== 'paths') return ['spec', part, ...indexes]
  return ['spec', 'rules', indexes[0] ?? 0, 'http', 'paths', indexes[1] ?? 0]
}

/** Returns the host and the path of the requests that go to a backend. */
function labelOf(route: KubeObject, { label = '', path }: NameReference): string {
  if (route.kind === 'Ingress') return label
  const { hostnames = [], rules = [] } = (route as HTTPRoute).spec
  const [, , ruleIndex, , backendIndex] = path
  const { matches = [], backendRefs = [] } = rules[Number(ruleIndex)] ?? {}
  const host = hostnames.length > 1 ? `{${hostnames.join(', ')}}` : (hostnames[0] ?? '')
  const text = (matches.length > 0 ? matches : [{}]).map((one) => matchText(host, one)).join(', ')
  const weight = backendRefs[Number(backendIndex)]?.weight ?? 1
  return backendRefs.length > 1 ? `${text} (weight ${weight})` : text
}

function matchText(host: string, match: HTTPRouteMatch | GRPCRouteMatch): string {
  const { method, headers = [] } = match
  const { path, queryParams = [] } = match as HTTPRouteMatch
  const call = typeof method === 'object' && `/${method.service ?? '*'}/${method.method ?? '*'}`
  const conditions = [
    ...headers.map(({ name, value }) => `${name}: ${value}`),
    ...queryParams.map(({ name, value }) => `?${name}=${value}`),
  ]
  const verb = typeof method === 'string' ? `${method} ` : ''
  const suffix = conditions.length > 0 ? ` with ${conditions.join(' and ')}` : ''
  return `${verb}${host}${call || (path?.value ?? '/')}${suffix}`
}
