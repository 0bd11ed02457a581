// Finds the workloads and the calls that a rule of a NetworkPolicy is about.

import type { Pod, Service } from '#engine/api/generated/core-v1'
import type { NetworkPolicy } from '#engine/api/generated/networking-v1'
import { isReady } from '#engine/api/machinery/conditions'
import { matchesLabels, selectorMatches } from '#engine/api/machinery/selectors'
import {
  type CompiledPolicy,
  type Direction,
  policyOf,
} from '#engine/api/networking/network-policies'
import type { KubeObject } from '#engine/api/object'
import { containersOf } from '#engine/api/workloads/pod-containers'
import { isPodActive } from '#engine/api/workloads/pod-phase'
import { predictLabels, templateOf } from '#engine/explain/references/pod-template'
import { referencesOf } from '#engine/explain/references/references'
import type { PicturePart } from '#engine/lab/lessons/mark'
import { INGRESS_NAMESPACE } from '#engine/lab/spec/system-namespaces'
import { groupBy } from '#engine/std/group-by'
import { selectorText } from '../objects/relations'
import { portText, ruleText } from '../service/network-policy'
import type { AppGraph, GraphEdge } from './graph'
import { idOf, nodeId } from './node-id'
import type { GraphEntry, GraphIndex } from './object-index'
import {
  blockedDirections,
  combineVerdicts,
  DIRECTIONS,
  type End,
  evaluate,
  type PolicyScope,
  verdictOf,
} from './policy-verdicts'
import { MARKED, NO_SUCH_RULE, type RuleMarks, type RulePart, UNMARKED } from './rule-marks'

interface PolicyView {
  readonly graph: AppGraph
  /** The live objects, with all pods and their current addresses. */
  readonly index: GraphIndex
  readonly isSimulated: boolean
  readonly hidesExplanations: boolean
}

interface Scope extends PolicyScope {
  readonly index: GraphIndex
  /** The pods of each workload that the policies can tell apart. */
  readonly ends: ReadonlyMap<string, readonly End[]>
  readonly dns: End | undefined
  readonly ingressController: End | undefined
}

export function policyMarks(policy: NetworkPolicy, mark: PicturePart, view: PolicyView): RuleMarks {
  const { graph, index, hidesExplanations } = view
  const scope = scopeOf(policy, mark, index)
  const parts: { [id: string]: RulePart } = { [idOf(policy)]: MARKED }
  const selected = [...scope.ends.values()].flat().find((end) => isSelected(scope.marked, end))
  for (const [id, ends] of scope.ends) {
    const labels = [
      shareText(ends, (end) => isSelected(scope.marked, end), 'selected'),
      ...(selected && !hidesExplanations ? peerLabels(scope, selected, ends) : []),
    ].filter(Boolean)
    if (labels.length > 0) parts[id] = { isMarked: true, label: labels.join(', ') }
  }

  const doubt = enforcementDoubt(view)
  const outgoing = groupBy(graph.edges, ({ from }) => from)
  for (const edge of graph.edges) {
    if (edge.isDraft) continue
    if (edge.from === idOf(policy)) parts[edge.id] = parts[edge.to] ? MARKED : UNMARKED
    if (doubt || hidesExplanations || edge.problem) continue
    const behind = outgoing
      .get(edge.to)
      ?.filter((one) => one.relation === 'selects' && !one.isDraft)
    const verdict = wireVerdict(scope, edge, behind ?? [])
    if (!verdict) continue
    // Wires run side by side, so a verdict names its caller.
    parts[edge.id] = {
      ...verdict,
      label: `${index.entries.get(edge.from)?.name}: ${verdict.label}`,
    }
    for (const id of [edge.from, edge.to, ...behind!.flatMap(({ id, to }) => [id, to])])
      parts[id] ??= UNMARKED
  }

  const caveat = selected ? doubt : 'Its podSelector matches no pod, so it has no effect.'
  return {
    field: `spec.${mark.part}${mark.item ? `[${mark.item}]` : ''}`,
    text: [sentenceOf(policy, mark), !hidesExplanations && caveat].filter(Boolean).join(' '),
    parts,
  }
}

const directionOf = ({ part }: PicturePart) => DIRECTIONS.find((direction) => direction === part)

const markedRules = <T>(rules: readonly T[], { item }: PicturePart): readonly T[] =>
  rules.filter((_, index) => item === undefined || item === `${index}`)

function sentenceOf(policy: NetworkPolicy, mark: PicturePart): string {
  const { podSelector = {}, ingress = [], egress = [] } = policy.spec
  const isolated = DIRECTIONS.filter((one) => policyOf(policy)[one]).reverse()
  const direction = directionOf(mark)
  if (!direction) {
    const selector = selectorText(podSelector)
    const pods = selector ? `pods with ${selector}` : 'all pods of its namespace'
    return `Limits the ${isolated.join(' and ')} of ${pods} to what a policy allows.`
  }
  if (!isolated.includes(direction))
    return `Ignored, because policyTypes doesn't list ${direction}.`
  const all =
    direction === 'ingress'
      ? ingress.map(({ from, ports }) => ruleText('from', from, ports))
      : egress.map(({ to, ports }) => ruleText('to', to, ports))
  const texts = markedRules(all, mark)
  if (texts.length > 0) return `Allows ${direction} ${texts.join(', or ')}.`
  return mark.item ? NO_SUCH_RULE : `Allows no ${direction}.`
}

/** Undefined if the nodes enforce policies. */
function enforcementDoubt({ index, isSimulated }: PolicyView): string | undefined {
  if (!isSimulated) return "The API doesn't report whether the network plugin enforces it."
  const hasFlannel = index.list('DaemonSet').some(({ name }) => name === 'kube-flannel-ds')
  return hasFlannel ? "The network plugin, flannel, doesn't enforce it." : undefined
}

function scopeOf(policy: NetworkPolicy, mark: PicturePart, index: GraphIndex): Scope {
  const { ingress, egress, ...selection } = policyOf(policy)
  const direction = directionOf(mark)
  const marked = {
    ...selection,
    ...(ingress && direction !== 'egress' && { ingress: markedRules(ingress, mark) }),
    ...(egress && direction !== 'ingress' && { egress: markedRules(egress, mark) }),
  }
  const policies = index
    .list('NetworkPolicy')
    .map(({ object }) => policyOf(object as NetworkPolicy))
  const readsAddresses = policies
    .flatMap(({ ingress = [], egress = [] }) => [...ingress, ...egress])
    .some(({ peers }) => peers?.some(({ block }) => block))
  const distinct = (ends: readonly End[]) => {
    const keyOf = ({ ip, pod }: End) => JSON.stringify([pod.labels, readsAddresses ? ip : !ip])
    return [...new Map(ends.map((end) => [keyOf(end), end])).values()]
  }
  const entries = [...index.entries.values()]
  const ready = entries.flatMap(({ pods }) => pods).filter(isReady)
  const readyIn = (namespace: string, matchLabels = {}) =>
    ready
      .filter(({ metadata }) => metadata.namespace === namespace)
      .filter(({ metadata }) => selectorMatches({ matchLabels }, metadata.labels))
      .flatMap((pod) => endOf(pod))[0]
  return {
    index,
    policies,
    marked,
    noun: mark.item ? 'rule' : 'policy',
    namespaceLabels: (name) => index.entries.get(`Namespace ${name}`)?.object?.metadata.labels,
    ends: new Map(entries.map((entry) => [entry.id, distinct(endsOf(entry))])),
    dns: readyIn('kube-system', { 'k8s-app': 'kube-dns' }),
    ingressController: readyIn(INGRESS_NAMESPACE),
  }
}

/** Returns a workload's pods or, while it has none, those that it would create. */
function endsOf({ object, pods }: GraphEntry): readonly End[] {
  const active = (object?.kind === 'Pod' ? [object as Pod] : pods).filter(isPodActive)
  if (active.length > 0 || !object) return active.flatMap((pod) => endOf(pod))
  return predictLabels(object).flatMap((labels) => endOf(object, labels))
}

/** Empty for a pod in its machine's network, to which policies don't apply. */
function endOf(object: KubeObject, labels = object.metadata.labels ?? {}): readonly End[] {
  const { spec } = templateOf(object) ?? {}
  if (!spec || spec.hostNetwork) return []
  const { namespace = '', name } = object.metadata
  const ports = containersOf(spec).flatMap((container) => container.ports ?? [])
  return [{ ip: (object as Pod).status?.podIP ?? '', pod: { namespace, name, labels }, ports }]
}

const isSelected = ({ namespace, podSelector }: CompiledPolicy, { pod }: End): boolean =>
  pod.namespace === namespace && matchesLabels(podSelector, pod.labels)

/** Empty if none of the pods matches. */
function shareText(ends: readonly End[], matches: (end: End) => boolean, text: string): string {
  if (!ends.some(matches)) return ''
  return ends.every(matches) ? text : `some pods ${text}`
}

const PEER_WORDS = { ingress: 'admitted', egress: 'allowed as target' } as const

/** Says for each direction whether the marked rules name a workload, and with which ports. */
function peerLabels(scope: Scope, selected: End, ends: readonly End[]): readonly string[] {
  const labelOf = (direction: Direction) => {
    const names = (
      { ports: _, ...rule }: NonNullable<CompiledPolicy[Direction]>[number],
      end: End,
    ) => {
      const [from, to] = direction === 'ingress' ? [end, selected] : [selected, end]
      const policies = [{ ...scope.marked, [direction]: [rule] }]
      const onAnyPort = { from, to, port: 1, protocol: 'TCP' }
      return evaluate({ ...scope, policies }, direction, onAnyPort)?.allowedBy !== undefined
    }
    const rules =
      scope.marked[direction]?.filter((rule) => ends.some((end) => names(rule, end))) ?? []
    const ports = new Set(rules.flatMap(({ ports = [] }) => ports.map(portText)))
    const limit = rules.every(({ ports }) => ports) ? ` on ${[...ports].join(', ')}` : ''
    const isNamed = (end: End) => rules.some((rule) => names(rule, end))
    return shareText(ends, isNamed, `${PEER_WORDS[direction]}${limit}`)
  }
  return [labelOf('ingress'), labelOf('egress')]
}

/** `behind` has the Service's edges to its workloads. Undefined if the policy doesn't apply. */
function wireVerdict(
  scope: Scope,
  edge: GraphEdge,
  behind: readonly GraphEdge[],
): RulePart | undefined {
  const service = scope.index.entries.get(edge.to)?.object as Service | undefined
  if (service?.kind !== 'Service') return undefined
  const { callers, wantedPorts } = callersOf(scope, edge)
  const { selector = {}, ports = [], clusterIP } = service.spec
  const called = ports.filter(({ name, port }) =>
    wantedPorts.some((wanted) => wanted === undefined || wanted === port || wanted === name),
  )
  const backends = behind
    .filter(({ to }) => to !== edge.from)
    .flatMap(({ to }) => scope.ends.get(to) ?? [])
    .filter(({ ip, pod }) => ip && selectorMatches({ matchLabels: selector }, pod.labels))
  // Nothing rewrites the port of a call to a headless Service.
  const isDirect = clusterIP === 'None' && edge.relation === 'calls'
  const verdicts = called.flatMap(({ port, targetPort = port, protocol = 'TCP' }) =>
    callers.flatMap((from) =>
      backends.flatMap((to) => {
        const verdict = verdictOf(scope, { from, to, port: isDirect ? port : targetPort, protocol })
        return verdict ? { ...verdict, port } : []
      }),
    ),
  )
  const verdict = combineVerdicts(verdicts)
  if (!verdict || verdict.isBlocked || edge.relation !== 'calls') return verdict
  const { dns } = scope
  const lacksDns = (from: End) =>
    dns && blockedDirections(scope, { from, to: dns, port: 53, protocol: 'UDP' }).length > 0
  return callers.some(lacksDns)
    ? { ...verdict, label: `${verdict.label}, but DNS is blocked` }
    : verdict
}

/** Returns the running pods that send a wire's requests. An undefined port stands for any. */
function callersOf(
  { index, ends, ingressController }: Scope,
  { relation, from, to, call }: GraphEdge,
) {
  const source = index.entries.get(from)
  if (relation === 'calls')
    return { callers: ends.get(from)?.filter(({ ip }) => ip) ?? [], wantedPorts: [call?.port] }
  if (source?.type !== 'Ingress' || !ingressController) return { callers: [], wantedPorts: [] }
  const { namespace } = source
  const wantedPorts = [...referencesOf(source.object!)]
    .filter(
      (one) => 'name' in one && nodeId({ type: one.type, namespace, name: one.name ?? '' }) === to,
    )
    .map(({ parts }) => parts?.[0]?.value)
  return { callers: [ingressController], wantedPorts }
}
