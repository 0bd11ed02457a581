// Describes any step of the cause record as a clause.

import { type ContainerDetail, refusalOf, writeOf } from '../../client/causes'
import type { Step } from '../../sim/causes'
import { isComponent } from './actors'
import type { Clause } from './clause'
import { describeCommand } from './command-clauses'
import { describeRevision, writtenRevision } from './helm-steps'
import { labelOf, shorten } from './names'
import { describeRefusal } from './refusal-clauses'
import { describeScriptStep } from './script-clauses'
import type { Topology } from './topology'
import { describeWrite } from './write-clauses'

/** The longest reason for a failure that a sentence quotes. */
const reasonLengthMax = 200

/** Without a `topology`, the clause omits what depends on the kind of cluster. */
export function describeStep(step: Step, topology?: Topology): Clause {
  const clause = describeAction(step, topology)
  return step.pod ? describeScriptStep(step, clause) : clause
}

function describeAction(step: Step, topology: Topology | undefined): Clause {
  const revision = writtenRevision(step)
  if (revision) return describeRevision(step, revision)
  const write = writeOf(step)
  if (write) return describeWrite(step, write)
  const refusal = refusalOf(step)
  if (refusal) return describeRefusal(step, refusal)
  const { actor, verb, machine, object, text = verb } = step
  const onMachine = { kind: 'machine', subjects: [machine], text: `on ${machine} ${text}` }
  if (actor === 'user') return { ...onMachine, topic: `${step.id}`, text: describeCommand(step) }
  if (verb === 'processStart' || verb === 'processExit') {
    const isStaticPod =
      topology?.isHosted === false && /^kube-(apiserver|controller-manager|scheduler)$/.test(actor)
    const how =
      verb === 'processStart' && isStaticPod ? `was started by the kubelet, as a static pod` : text
    const weight = isComponent(actor) ? 'minor' : 'routine'
    return { ...onMachine, topic: text, text: `on ${machine} ${how}`, weight }
  }
  if (!object) return { ...onMachine, topic: text }
  if (verb === 'syncRules') {
    return { ...onMachine, kind: 'Node', topic: `${object.namespace}/${text.split(',')[0]}` }
  }
  const subject = { kind: object.kind, subjects: [object.name] }
  if (verb === 'mount' || verb === 'expandVolume') {
    return { ...subject, topic: verb, text: `on ${machine} ${text} for ${labelOf(object)}` }
  }
  const detail = step.detail as ContainerDetail | undefined
  if (detail?.oom) {
    const why = oomCauses[detail.oom]
    const killed = `the kernel killed container ${detail.container} of ${labelOf(object)}`
    return {
      ...subject,
      topic: why,
      text: `on ${machine} reported that ${killed} because ${why} (OOMKilled)`,
    }
  }
  if (object.kind === 'Pod' && detail?.container !== undefined) {
    // The report that the pod is ready mentions its readiness probe.
    const isRoutine = detail.reason === 'ReadinessProbePassed'
    return {
      ...subject,
      topic: text,
      text: `on ${machine} ${withPod(text, detail, labelOf(object))}`,
      weight: isRoutine ? 'routine' : verb === 'pull' ? 'minor' : undefined,
    }
  }
  if (object.kind === 'Lease') return { ...onMachine, topic: text }
  if (/^(pressure|pressureEnd|evictPod)$/.test(verb)) {
    return { ...subject, topic: `${verb} ${object.name}`, text: `on ${machine} ${text}` }
  }
  if (object.kind === 'Machine') return { ...subject, topic: text, text }
  if (verb === 'callStorage') {
    const { operation } = step.detail as { readonly operation: string }
    return { ...subject, kind: 'disk', topic: operation, text, isRetried: true, weight: 'minor' }
  }
  const topic = `${verb} ${text.replace(object.name, '')}`
  if (object.kind !== 'Pod') return { ...subject, topic, text }
  return { ...subject, topic, text: text.replace('the pod', labelOf(object)) }
}

const oomCauses = {
  limit: 'it exceeded its memory limit',
  pod: "the pod's containers together exceeded its memory limit",
  node: 'the node ran out of memory',
}

/** Inserts the pod into the text of a kubelet's or a runtime's step, after its container or image. */
function withPod(text: string, { container, image }: ContainerDetail, pod: string): string {
  const mentions = [
    [`container ${container}`, 'of'],
    [image, 'for'],
    ['sandbox', 'for'],
    ['a volume', 'for'],
  ]
  const reasonStart = text.includes(' (') ? text.indexOf(' (') : text.length
  const [action, reason] = [text.slice(0, reasonStart), text.slice(reasonStart)]
  const [mention, preposition] = mentions.find(([part]) => part && action.includes(part)) ?? []
  const end = mention ? action.indexOf(mention) + mention.length : action.length
  const named = `${action.slice(0, end)} ${preposition ?? 'for'} ${pod}${action.slice(end)}`
  return (
    named.replace("the pod's sandbox", 'the sandbox') +
    shorten(reason, reasonLengthMax).replace(/^\(/, ' (')
  )
}
