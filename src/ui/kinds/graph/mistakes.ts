import type { Service } from '#engine/api/generated/core-v1'
import type { Gateway, ReferenceGrant } from '#engine/api/generated/gateway-v1'
import type { Labels } from '#engine/api/machinery/selectors'
import { serviceSelects } from '#engine/api/networking/service-selector'
import type { KubeObject } from '#engine/api/object'
import { nginxPortFor, partFields, partsOf, valueAt } from '#engine/explain/references/parts'
import type { Reference, SelectorReference } from '#engine/explain/references/reference'
import { unusedClaim } from '#engine/explain/references/unused-claim'
import type { FieldPath } from '#engine/lab/diagnosis/diagnosis'
import { closestWord } from '#engine/std/closest-word'
import { formatList } from '../../base/words'
import { selectorText } from '../objects/relations'
import type { GraphProblem } from './graph'
import type { ObjectIdentifier } from './node-id'
import type { GraphEntry, GraphIndex } from './object-index'

export interface GraphMistake extends Pick<GraphProblem, 'brief' | 'text' | 'path' | 'misspelled'> {
  /** Searches for a near match, which compares the name with every candidate. */
  suggest?(): string | undefined
}

/** The most keys or ports that a message lists. */
const LISTED_MAX = 5

/** Like `closestWord`, but also finds a short word with swapped letters. */
export function nearMatch(word: string, candidates: readonly string[]): string | undefined {
  const letters = (text: string) => [...text].sort().join('')
  const isAnagram = (other: string) =>
    other.length === word.length && letters(other) === letters(word)
  return candidates.find(isAnagram) ?? closestWord(word, candidates)
}

export function missingObject(
  target: ObjectIdentifier,
  path: FieldPath,
  index: GraphIndex,
): GraphMistake {
  const { type, namespace, name } = target
  const [kind] = type.split('.')
  const elsewhere = index.list(type).find((other) => other.name === name)
  const where = namespace ? ` in namespace ${namespace}` : ''
  const hint = elsewhere ? ` There is one in namespace ${elsewhere.namespace}.` : ''
  return {
    brief: `No such ${kind}`,
    text: `${kind} ${name} doesn't exist${where}.${hint}`,
    path,
    misspelled: name,
    suggest: () =>
      nearMatch(
        name,
        index.list(type, namespace).map((other) => other.name),
      ) ??
      (type === 'PersistentVolumeClaim' ? unusedClaim(objectsIn(index, namespace)) : undefined),
  }
}

const objectsIn = ({ entries }: GraphIndex, namespace: string) =>
  [...entries.values()]
    .filter((entry) => entry.namespace === namespace)
    .flatMap(({ object, pods }) => (object ? [object, ...pods] : pods))

export function unmatchedSelector(
  source: GraphEntry,
  { selector, path }: SelectorReference,
  index: GraphIndex,
): GraphMistake {
  const { namespace } = source
  const suggest = () => {
    if (selector.matchExpressions?.length) return undefined
    const candidates = index
      .select(namespace, {})
      .flatMap(({ podLabels }) => correctSelector(selector.matchLabels ?? {}, podLabels[0]!) ?? [])
    return (
      nearMatch(selectorText(selector) ?? '', candidates) ??
      candidates[0] ??
      likelySelector(source, index)
    )
  }
  const text = `No pod or pod template in namespace ${namespace} matches ${selectorText(selector)}.`
  const terms = Object.entries(selector.matchLabels ?? {}).map((label) => label.join('='))
  return { brief: 'Matches no pods', text, path, misspelled: terms.join(), suggest }
}

/** Accepts a value that has a word more or less at its end, as `web-server` has beside `web`. */
const suffixMatch: typeof nearMatch = (word, candidates) =>
  candidates.find((other) => `${word}-`.startsWith(`${other}-`) || other.startsWith(`${word}-`))

/**
 * Corrects a Service's selector by more than a typo. That needs more evidence: one workload has the
 * Service's name or target port, and no Service yet.
 */
function likelySelector({ type, namespace, name, object }: GraphEntry, index: GraphIndex) {
  if (type !== 'Service') return undefined
  const { selector = {}, ports = [] } = (object as Service).spec ?? {}
  const targets = ports.map(({ port, targetPort = port }) => targetPort)
  const hasPort = (workload: KubeObject) =>
    partFields(workload, 'port').some((path) =>
      targets.some((one) => one === valueAt(workload, path)),
    )
  const isServed = (labels: Labels) =>
    index.services.some((service) => serviceSelects(service, { namespace, labels }))
  const [only, other] = index
    .select(namespace, {})
    .filter((one) => one.name === name || (one.object && hasPort(one.object)))
    .filter(({ podLabels }) => !podLabels.some(isServed))
    .flatMap(({ podLabels }) => correctSelector(selector, podLabels[0]!, suffixMatch) ?? [])
  return other ? undefined : only
}

/** Corrects a selector so that it matches `labels`. Undefined if they differ by more than `match` allows. */
function correctSelector(selector: Labels, labels: Labels, match = nearMatch): string | undefined {
  const terms: string[] = []
  for (const [key, value] of Object.entries(selector)) {
    const nearKey = Object.hasOwn(labels, key) ? key : nearMatch(key, Object.keys(labels))
    const nearValue = nearKey && match(value, [labels[nearKey]!])
    if (!nearValue) return undefined
    terms.push(`${nearKey}=${nearValue}`)
  }
  return terms.join(',')
}

/** Returns the first key, port or listener that none of the targets has. Undefined if there is none. */
export function missingPart(
  { parts = [] }: Pick<Reference, 'parts'>,
  targets: readonly GraphEntry[],
): GraphMistake | undefined {
  for (const part of parts) {
    const { noun, value, path } = part
    // The diagnosis knows which controller serves an Ingress, and marks such a port.
    if (targets.some(({ object }) => nginxPortFor(object, part))) continue
    const offers = targets.map(({ object, pods }) => object && partsOf(object, noun, pods))
    if (offers.some((offer) => !offer || offer.includes(value))) continue
    const others = [...new Set(offers.flat())]
      .filter((other) => other && typeof other === typeof value)
      .map(String)
    const subject = formatList(targets.map(({ type, name }) => `${type} ${name}`))
    const isListed = targets.length === 1 && others.length > 0 && others.length <= LISTED_MAX
    const rest = isListed ? `, only ${formatList(others)}` : ''
    return {
      brief: `No ${noun} ${value}`,
      text: `${subject} ${targets.length === 1 ? 'has' : 'have'} no ${noun} ${value}${rest}.`,
      path,
      misspelled: String(value),
      suggest: () =>
        noun !== 'key' && others.length === 1 ? others[0] : nearMatch(String(value), others),
    }
  }
  return undefined
}

/** Checks a reference of the Gateway API across namespaces. Undefined if it may be allowed. */
export function missingPermission(
  source: GraphEntry,
  target: GraphEntry,
  index: GraphIndex,
): Omit<GraphMistake, 'path'> | undefined {
  const { type, namespace, name } = target
  if (source.namespace === namespace || !/^Gateway$|Route$/.test(source.type)) return undefined
  if (type === 'Gateway') {
    const isShared = (target.object as Gateway).spec?.listeners.some(
      ({ allowedRoutes }) => (allowedRoutes?.namespaces?.from ?? 'Same') !== 'Same',
    )
    const text = `Gateway ${name} allows only routes in namespace ${namespace}.`
    return isShared ? undefined : { brief: 'Route not allowed', text }
  }
  const isGranted = index.list('ReferenceGrant', namespace).some(({ object }) => {
    const { from = [], to = [] } = (object as ReferenceGrant).spec ?? {}
    return (
      from.some((peer) => peer.kind === source.type && peer.namespace === source.namespace) &&
      to.some((peer) => peer.kind === target.object?.kind && (peer.name ?? name) === name)
    )
  })
  const text = `No ReferenceGrant in namespace ${namespace} allows this reference to ${type} ${name}.`
  return isGranted ? undefined : { brief: 'No ReferenceGrant', text }
}
