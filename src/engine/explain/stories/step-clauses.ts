// Describes any step of the cause record as the part of a sentence after the actor, such as "created pod web-1".

import { type ContainerDetail, refusalOf, writeOf } from '../../client/causes'
import type { CauseStep } from '../../sim/causes'
import { isComponent } from './actors'
import type { Clause } from './clause'
import { describeCommand } from './command-clauses'
import { describeRevision, writtenRevision } from './helm-steps'
import { labelOf, shortenMessage } from './names'
import { describeRefusal } from './refusal-clauses'
import { describeScriptStep } from './script-clauses'
import type { Topology } from './topology'
import { describeWrite } from './write-clauses'

/** The longest beginning of an error that a sentence quotes. */
const errorStartLength = 200

/** Without a `topology`, the clause omits what depends on the kind of cluster. */
export function describeStep(step: CauseStep, topology?: Topology): Clause {
  const clause = describeAction(step, topology)
  return step.pod ? describeScriptStep(step, clause) : clause
}

function describeAction(step: CauseStep, topology: Topology | undefined): Clause {
  const revision = writtenRevision(step)
  if (revision) return describeRevision(step, revision)
  const write = writeOf(step)
  if (write) return describeWrite(step, write)
  const refusal = refusalOf(step)
  if (refusal) return describeRefusal(step, refusal)
  const { actor, verb, machine, object, text = verb } = step
  const onMachine = { kind: 'machine', subjects: [machine], machine, text }
  if (actor === 'user') {
    return { ...onMachine, machine: undefined, topic: `${step.id}`, text: describeCommand(step) }
  }
  if (verb === 'processStart' || verb === 'processExit') {
    const isStaticPod =
      topology?.isHosted === false && /^kube-(apiserver|controller-manager|scheduler)$/.test(actor)
    const how =
      verb === 'processStart' && isStaticPod ? `was started by the kubelet, as a static pod` : text
    const weight = isComponent(actor) ? 'minor' : 'routine'
    return { ...onMachine, topic: text, text: how, weight }
  }
  if (!object) return { ...onMachine, topic: text }
  if (verb === 'syncRules') {
    const isRemoval = (step.detail as { readonly readyCount?: number }).readyCount === undefined
    return { ...onMachine, kind: 'Node', topic: `${object.namespace}/${object.name} ${isRemoval}` }
  }
  const subject = { kind: object.kind, subjects: [object.name] }
  if (verb === 'mount' || verb === 'expandVolume') {
    return { ...subject, topic: verb, machine, text: `${text} for ${labelOf(object)}` }
  }
  const withPod = text.replace('{pod}', labelOf(object))
  const detail = step.detail as ContainerDetail | undefined
  if (detail?.oom) {
    const why = oomCauses[detail.oom]
    const killed = `the kernel killed container ${detail.container} of ${labelOf(object)}`
    return {
      ...subject,
      topic: why,
      machine,
      text: `reported that ${killed} because ${why} (OOMKilled)`,
    }
  }
  if (object.kind === 'Pod' && detail?.container !== undefined) {
    // A passed readiness probe needs no row, because the later row that reports the pod as ready mentions the probe.
    const isRoutine = detail.reason === 'ReadinessProbePassed'
    const container = `container ${detail.container} of ${labelOf(object)}`
    const error =
      detail.error === undefined ? '' : ` ${shortenMessage(`(${detail.error})`, errorStartLength)}`
    return {
      ...subject,
      topic: `${text} ${detail.container} ${detail.error}`,
      machine,
      text: withPod.replace('{container}', container) + error,
      weight: isRoutine ? 'routine' : verb === 'pull' ? 'minor' : undefined,
    }
  }
  if (object.kind === 'Lease') return { ...onMachine, topic: text }
  if (/^(pressure|pressureEnd|evictPod)$/.test(verb)) {
    return { ...subject, topic: `${verb} ${object.name}`, machine, text }
  }
  if (object.kind === 'Machine') return { ...subject, topic: text, text }
  if (verb === 'callStorage') {
    const { operation } = step.detail as { readonly operation: string }
    return { ...subject, kind: 'disk', topic: operation, text, isRetried: true, weight: 'minor' }
  }
  return { ...subject, topic: `${verb} ${text.replace(object.name, '')}`, text: withPod }
}

const oomCauses = {
  limit: 'it exceeded its memory limit',
  pod: "the pod's containers together exceeded its memory limit",
  node: 'the node ran out of memory',
}
