// The steps that an object's conditions, container statuses and taints show. They outlast Events.
import type { ContainerStatus, Node, Pod } from '../../api/generated/core-v1'
import type { KubeObject } from '../../api/object'
import { containerStatusesOf } from '../../api/workloads/pod-containers'
import { unknownActor } from '../captions/narrator'
import { bindWording, nodeWording, quote, startWording } from './event-steps'
import { ownsField, specEntries } from './field-managers'
import { type InferredStep, labelFor, timeOf } from './inferred-step'
import { controllerNameOf } from './writers'

interface Condition {
  readonly type?: string
  readonly status?: string
  readonly reason?: string
  readonly message?: string
  readonly lastTransitionTime?: string | null
  readonly lastUpdateTime?: string | null
}

type Draft = Pick<InferredStep, 'type' | 'actor' | 'text' | 'plural' | 'variant'>

export function statusSteps(object: KubeObject): InferredStep[] {
  const { conditions } = (object as { status?: { conditions?: unknown } }).status ?? {}
  // A custom resource's status can have any shape.
  const list: readonly (Condition | null)[] = Array.isArray(conditions) ? conditions : []
  return [
    ...list.flatMap((condition) => (condition && conditionStep(object, condition)) ?? []),
    ...(object.kind === 'Pod' ? containerSteps(object as Pod) : []),
    ...(object.kind === 'Node' ? taintSteps(object as Node) : []),
  ]
}

/** Undefined if the condition has no time, or adds nothing to a story. */
function conditionStep(object: KubeObject, condition: Condition): InferredStep | undefined {
  const { type, status, reason, message, lastTransitionTime, lastUpdateTime } = condition
  // A Deployment's Progressing condition stays True from one rollout to the next.
  const stamp = object.kind === 'Deployment' ? lastUpdateTime : lastTransitionTime
  const time = typeof stamp === 'string' ? timeOf(stamp) : undefined
  const draft = time === undefined ? undefined : conditionDraft(object, condition)
  if (!draft || time === undefined) return undefined
  const text = [status, reason, message].filter(Boolean).join(', ')
  return { ...draft, object, time, evidence: [{ source: `Condition ${type}`, text }] }
}

function conditionDraft(object: KubeObject, condition: Condition): Draft | undefined {
  const { type, status = '', reason, message } = condition
  const label = labelFor(object)
  const actor = controllerNameOf(object.kind ?? '')
  switch (object.kind) {
    case 'Pod':
      return podDraft(object as Pod, condition)
    case 'Node': {
      const reporter = status === 'Unknown' ? 'node-controller' : 'kubelet'
      return type === 'Ready' ? { ...nodeWording(object, status), actor: reporter } : undefined
    }
    case 'Deployment':
      if (reason === 'NewReplicaSetAvailable') {
        return { type: 'succeed', actor, text: `reported the rollout of ${label} as complete` }
      }
      if (reason !== 'ProgressDeadlineExceeded') return undefined
      return { type: 'fail', actor, text: `reported that ${label} exceeded its progress deadline` }
    case 'Job':
      if (status !== 'True' || (type !== 'Complete' && type !== 'Failed')) return undefined
      return {
        type: type === 'Failed' ? 'fail' : 'succeed',
        actor,
        text: `marked ${label} as ${type}`,
      }
    default: {
      const why = typeof message === 'string' && message ? `: ${quote(message)}` : ''
      const text = `set the condition ${type} of ${label} to ${status}${why}`
      return { type: 'report', actor: unknownActor, text, variant: type }
    }
  }
}

function podDraft(pod: Pod, { type, status, reason, message = '' }: Condition): Draft | undefined {
  if (type === 'Ready' && status === 'True') {
    const plural = (pods: string) => `reported ${pods} as ready`
    return { type: 'ready', actor: 'kubelet', text: plural(labelFor(pod)), plural }
  }
  if (type !== 'PodScheduled') return undefined
  const { schedulerName = 'default-scheduler', nodeName } = pod.spec
  const actor = schedulerName === 'default-scheduler' ? 'kube-scheduler' : schedulerName
  if (reason === 'Unschedulable') {
    const text = `reported FailedScheduling for ${labelFor(pod)}: ${quote(message)}`
    return { type: 'warning', actor, text, variant: 'FailedScheduling' }
  }
  // The kubelet sets this condition for a pod that was created with its node.
  const isPreassigned =
    pod.metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined || ownsNodeName(pod)
  return status === 'True' && nodeName && !isPreassigned
    ? { ...bindWording(pod), actor }
    : undefined
}

function containerSteps(pod: Pod): InferredStep[] {
  return containerStatusesOf(pod).flatMap((status) => runSteps(pod, status))
}

/** Returns the start and the end of a container's last two runs. */
function runSteps(pod: Pod, { name, state, lastState }: ContainerStatus): InferredStep[] {
  const base = { object: pod, actor: 'kubelet' }
  const source = `Status of container ${name}`
  return [lastState, state].flatMap((run) => {
    const { reason, exitCode, finishedAt } = run?.terminated ?? {}
    const startedAt = (run?.running ?? run?.terminated)?.startedAt
    // A container that couldn't start has the Unix epoch as its start.
    const [start, end] = [timeOf(startedAt) || undefined, timeOf(finishedAt)]
    const steps: InferredStep[] = []
    if (start !== undefined) {
      const evidence = [{ source, text: `startedAt: ${startedAt}` }]
      steps.push({ ...base, ...startWording(pod, name), time: start, evidence })
    }
    if (end !== undefined) {
      const outcome = `exit code ${exitCode}${reason ? ` (${reason})` : ''}`
      const text = `reported that container ${name} of ${labelFor(pod)} ended with ${outcome}`
      const evidence = [{ source, text: `finishedAt: ${finishedAt}, ${outcome}` }]
      steps.push({ ...base, type: 'exit', time: end, text, variant: outcome, evidence })
    }
    return steps
  })
}

function taintSteps(node: Node): InferredStep[] {
  return (node.spec?.taints ?? []).flatMap(({ key, effect, timeAdded }): InferredStep[] => {
    const time = timeOf(timeAdded)
    const isLifecycle = /^node\.kubernetes\.io\/(not-ready|unreachable)$/.test(key)
    if (effect !== 'NoExecute' || time === undefined || !isLifecycle) return []
    const text = `tainted ${node.metadata.name} with ${key.split('/')[1]}:NoExecute`
    const evidence = [{ source: 'spec.taints', text: `${key}:NoExecute, added ${timeAdded}` }]
    return [{ type: 'taint', object: node, time, actor: 'node-controller', text, evidence }]
  })
}

/** Whether a client set the pod's `nodeName`. A binding leaves no entry in `managedFields`. */
function ownsNodeName(pod: Pod): boolean {
  return specEntries(pod).some((entry) => ownsField(entry, 'spec', 'nodeName'))
}
