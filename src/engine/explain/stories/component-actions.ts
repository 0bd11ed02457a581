// Finds a component's latest steps in the cause record, and words each as a sentence.
import { refusalOf, type Write, writeOf } from '../../client/causes'
import { formatCount } from '../../lab/explanations/words'
import type { ComponentAction, ComponentRequest } from '../../lab/inspections/inspection'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import type { CauseRecord, CauseStep, StepObject } from '../../sim/causes'
import { actorPlace, actorTitle } from './actors'
import { labelOf } from './names'
import { requestText } from './refusal-clauses'
import { StepRow } from './rows'
import { describeStep } from './step-clauses'
import type { Topology } from './topology'

/** The number of actions that a component's inspector lists. */
const actionsMax = 5

export interface ComponentQuery extends ComponentRequest {
  /** The last Raft entry that the machine's etcd member has applied. Undefined unless one runs. */
  readonly appliedIndex: number | undefined
}

/** Returns a component's latest actions, newest first. */
export function componentActions(
  record: CauseRecord,
  topology: Topology,
  query: ComponentQuery,
): readonly ComponentAction[] {
  const actions: ComponentAction[] = []
  let { appliedIndex } = query
  for (let id = record.lastId; id >= record.firstId && actions.length < actionsMax; id--) {
    const step = record.step(id) as CauseStep
    if (isHidden(step, query)) continue
    const isOwn = isOwnStep(step, query, topology)
    // An etcd member caught up late on the entries from before its start, so their commit times don't apply to it.
    if (isOwn && step.verb === 'processStart') appliedIndex = undefined
    const sentence = isOwn ? ownSentence(step, topology) : servedSentence(step, query, appliedIndex)
    if (sentence !== undefined) actions.push({ step: id, time: step.time, sentence })
  }
  return actions
}

/** Whether a step concerns a hidden namespace. A component's own leader Lease is always shown. */
function isHidden({ object }: CauseStep, { component, showSystem }: ComponentQuery): boolean {
  if (showSystem || !isSystemNamespace(object?.namespace)) return false
  return object?.kind !== 'Lease' || object.name !== component
}

function isOwnStep(
  step: CauseStep,
  { machine, component }: ComponentQuery,
  topology: Topology,
): boolean {
  if (step.machine !== machine) return false
  const place = actorPlace(step, topology)
  return place.type === 'component' && place.component === component
}

/** Returns a step's sentence as in a story, without its machine. Undefined for bookkeeping. */
function ownSentence(step: CauseStep, topology: Topology): string | undefined {
  const clause = describeStep(step, topology)
  if (clause.weight === 'routine') return undefined
  const { actor, text } = new StepRow(
    step,
    { ...clause, machine: undefined },
    topology,
  ).toStoryRow()
  return `${actor} ${text}`
}

/** The kubelet's steps that its container runtime carries out. */
const runtimeVerbs: ReadonlySet<string> = new Set(['pull', 'pullFailed', 'start'])

/**
 * Returns the sentence for a component's part in another actor's step: the API server accepts a
 * write, etcd stores it, and the runtime serves the kubelet. Undefined if it had no part.
 */
function servedSentence(
  step: CauseStep,
  { machine, component }: ComponentQuery,
  appliedIndex = 0,
): string | undefined {
  if (component === 'runtime') {
    if (step.machine !== machine || !runtimeVerbs.has(step.verb)) return undefined
    return `At the kubelet's request, the runtime ${describeStep(step).text}.`
  }
  const refusal = refusalOf(step)
  if (component === 'kube-apiserver' && refusal?.apiServer === machine) {
    return `API server refused a request to ${requestText(step, refusal)} (${senderOf(step)}).`
  }
  const write = writeOf(step)
  if (!write) return undefined
  if (component === 'kube-apiserver' && write.apiServer === machine) {
    return `API server accepted a request to ${requestOf(step, write)} (${senderOf(step)}).`
  }
  const { raftIndex, confirmedBy, memberCount } = write.commit
  if (component !== 'etcd') return undefined
  if (!confirmedBy.includes(machine) && raftIndex > appliedIndex) return undefined
  const majority = `${confirmedBy.length} of ${formatCount(memberCount, 'member')}`
  return `etcd stored the request to ${requestOf(step, write)}, and committed revision ${write.revision} with ${majority}.`
}

/** Returns what a write requested: `update the status of pod web…x2x9k`. */
function requestOf({ verb, object }: CauseStep, { subresource }: Write): string {
  const label = labelOf(object as StepObject)
  if (subresource === 'scale') return `scale ${label}`
  return subresource === 'status' ? `${verb} the status of ${label}` : `${verb} ${label}`
}

function senderOf({ actor, machine }: CauseStep): string {
  if (actor === 'user') return 'yours'
  return actor === 'kubelet' ? `kubelet on ${machine}` : actorTitle(actor)
}
