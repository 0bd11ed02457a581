// Describes a pod's highlighted field, such as `nodeSelector`, and the labels, taints or pods that it is compared with.
import type {
  Node,
  Pod,
  PodAffinityTerm,
  PodSpec,
  Toleration,
  TopologySpreadConstraint,
} from '#engine/api/generated/core-v1'
import { selectorMatches } from '#engine/api/machinery/selectors'
import { isPodTerminal } from '#engine/api/workloads/pod-phase'
import { taintText, tolerates } from '#engine/api/workloads/toleration'
import type { PicturePart, SchedulerPart } from '#engine/lab/lessons/mark'
import { formatCount } from '../../../base/words'
import { selectorText } from '../../../kinds/objects/relations'
import { nodeTermText } from './node-rows'

interface Rule {
  /** The field's value, one entry for each of its terms. Empty if the pod doesn't have the field. */
  readonly values: readonly string[]
  readonly sentence: string
}

/** Leaves out the prefix of a well-known label, which is long and the same for all. */
const shorten = (text: string) => text.replace(/\b(topology\.|node\.)?kubernetes\.io\//g, '…/')

function requestsRule({ containers, initContainers = [] }: PodSpec, mark: PicturePart): Rule {
  const all = [...initContainers, ...containers]
  const { requests = {} } = all.find(({ name }) => name === mark.container)?.resources ?? {}
  return {
    values: Object.entries(requests)
      .filter(([name]) => name === (mark.item ?? name))
      .map((entry) => entry.join(': ')),
    sentence:
      all.length > 1
        ? `Of container ${mark.container}. A block is the request of a whole pod.`
        : 'The scheduler counts requests, not what pods really use.',
  }
}

/** Returns the terms of a pod's affinity and anti-affinity to other pods. */
function podTermsOf({ affinity }: PodSpec): readonly (readonly [string, PodAffinityTerm])[] {
  return (['podAffinity', 'podAntiAffinity'] as const).flatMap((field) => [
    ...(affinity?.[field]?.requiredDuringSchedulingIgnoredDuringExecution ?? []).map(
      (term) => [`${field} required`, term] as const,
    ),
    ...(affinity?.[field]?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(
      ({ podAffinityTerm }) => [`${field} preferred`, podAffinityTerm] as const,
    ),
  ])
}

function nodeTermsOf({ affinity }: PodSpec) {
  const { nodeAffinity: terms } = affinity ?? {}
  return {
    required: terms?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [],
    preferred: (terms?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(
      ({ preference }) => preference,
    ),
  }
}

function affinityRule(spec: PodSpec): Rule {
  const { required, preferred } = nodeTermsOf(spec)
  const values = [
    ...(required.length > 0
      ? [`nodeAffinity required: ${required.map(nodeTermText).join(' or ')}`]
      : []),
    ...preferred.map((term) => `nodeAffinity preferred: ${nodeTermText(term)}`),
    ...podTermsOf(spec).map(
      ([kind, { labelSelector, topologyKey }]) =>
        `${kind}: pods ${selectorText(labelSelector) ?? ''} by ${topologyKey}`,
    ),
  ]
  const prefers = values.some((value) => value.includes(' preferred: '))
  return {
    values: values.map(shorten),
    sentence: prefers
      ? 'Required terms rule out nodes, while preferred ones only score.'
      : 'Required terms rule out nodes.',
  }
}

function tolerationsRule({ tolerations = [] }: PodSpec): Rule {
  // Kubernetes adds the tolerations of node conditions by itself.
  const isAdded = ({ key, tolerationSeconds = 300 }: Toleration) =>
    key?.startsWith('node.kubernetes.io/') && tolerationSeconds === 300
  const own = tolerations.filter((one) => !isAdded(one))
  const shown = own.length > 0 ? own : tolerations
  return {
    values: shown.map(({ key, value, effect, tolerationSeconds: seconds }) =>
      shorten(
        [key || 'any taint', value && `=${value}`, effect && `:${effect}`].join('') +
          (seconds === undefined ? '' : ` for ${seconds} s`),
      ),
    ),
    sentence: shown.every(({ tolerationSeconds }) => tolerationSeconds !== undefined)
      ? 'The pod stays this long on a node that gets the taint.'
      : "A toleration allows a tainted node, but doesn't attract the pod.",
  }
}

function spreadRule({ topologySpreadConstraints: constraints = [] }: PodSpec): Rule {
  const isStrict = constraints.some((one) => one.whenUnsatisfiable === 'DoNotSchedule')
  return {
    values: constraints.map(({ maxSkew, topologyKey, whenUnsatisfiable }) =>
      shorten(`maxSkew ${maxSkew} by ${topologyKey}, ${whenUnsatisfiable}`),
    ),
    sentence: isStrict
      ? 'A new pod may put its domain ahead by at most maxSkew.'
      : 'Domains with fewer pods only score higher.',
  }
}

function selectorRule({ nodeSelector = {} }: PodSpec): Rule {
  return {
    values: Object.entries(nodeSelector).map((label) => label.join('=')),
    sentence: 'A node needs every label that is listed.',
  }
}

function priorityRule({ priorityClassName: name, priority, preemptionPolicy }: PodSpec): Rule {
  return {
    values: name ? [priority === undefined ? name : `${name}, priority ${priority}`] : [],
    sentence:
      preemptionPolicy === 'Never'
        ? 'It goes ahead of lower priorities in the queue, but preempts none.'
        : 'If no node fits, it may preempt pods with a lower priority.',
  }
}

interface PlacementContext {
  readonly pod: Pod
  readonly nodes: readonly Node[]
  readonly podsByNode: ReadonlyMap<string, readonly Pod[]>
}

function labelText({ metadata: { labels } }: Node, key: string): string {
  return shorten(labels?.[key] === undefined ? `no ${key}` : `${key}=${labels[key]}`)
}

/**
 * Counts the pods that a term's selector matches now, in the node's topology domain. The scheduler
 * skips Terminating pods for topology spread, but not for affinity.
 */
function domainText(
  node: Node,
  term: PodAffinityTerm | TopologySpreadConstraint,
  { pod, nodes, podsByNode }: PlacementContext,
): string {
  const { topologyKey: key, labelSelector } = term
  const isSpread = 'maxSkew' in term
  const { namespaces = [pod.metadata.namespace], namespaceSelector } = isSpread ? {} : term
  const domain = node.metadata.labels?.[key]
  if (domain === undefined || namespaceSelector) return labelText(node, key)
  const matches = (other: Pod) =>
    namespaces.some((namespace) => namespace === other.metadata.namespace) &&
    !isPodTerminal(other) &&
    !(isSpread && other.metadata.deletionTimestamp) &&
    selectorMatches(labelSelector, other.metadata.labels) &&
    (term.matchLabelKeys ?? []).every(
      (k) => other.metadata.labels?.[k] === pod.metadata.labels?.[k],
    )
  const { length } = nodes
    .filter(({ metadata }) => metadata.labels?.[key] === domain)
    .flatMap(({ metadata }) => podsByNode.get(metadata.name) ?? [])
    .filter(matches)
  const count = formatCount(length, 'matching pod')
  return key === 'kubernetes.io/hostname' ? count : `${labelText(node, key)}: ${count}`
}

function selectorFacts(node: Node, { pod }: PlacementContext): readonly string[] {
  return Object.keys(pod.spec.nodeSelector ?? {}).map((key) => labelText(node, key))
}

function affinityFacts(node: Node, context: PlacementContext): readonly string[] {
  const { spec } = context.pod
  const expressions = Object.values(nodeTermsOf(spec))
    .flat()
    .flatMap((term) => term.matchExpressions ?? [])
  const labels = expressions.map(({ key }) => labelText(node, key))
  const domains = podTermsOf(spec).map(([, term]) => domainText(node, term, context))
  return [...new Set([...labels, ...domains])]
}

function taintFacts(node: Node, { pod }: PlacementContext): readonly string[] {
  const taints = (node.spec?.taints ?? []).map((taint) => {
    const isTolerated = pod.spec.tolerations?.some((one) => tolerates(one, taint))
    return shorten(`${taintText(taint)}${isTolerated ? ' tolerated' : ''}`)
  })
  return taints.length > 0 ? taints : ['no taint']
}

function spreadFacts(node: Node, context: PlacementContext): readonly string[] {
  const constraints = context.pod.spec.topologySpreadConstraints ?? []
  return [...new Set(constraints.map((one) => domainText(node, one, context)))]
}

interface Placement {
  ruleOf(spec: PodSpec, mark: PicturePart): Rule
  /** Returns the labels, taints or pods of a node that the field is compared with. */
  factsOn(node: Node, context: PlacementContext): readonly string[]
}

export const PLACEMENTS: { readonly [part in SchedulerPart]: Placement } = {
  requests: { ruleOf: requestsRule, factsOn: () => [] },
  nodeSelector: { ruleOf: selectorRule, factsOn: selectorFacts },
  affinity: { ruleOf: affinityRule, factsOn: affinityFacts },
  tolerations: { ruleOf: tolerationsRule, factsOn: taintFacts },
  topologySpreadConstraints: { ruleOf: spreadRule, factsOn: spreadFacts },
  priorityClassName: { ruleOf: priorityRule, factsOn: () => [] },
}
