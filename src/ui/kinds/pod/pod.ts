import type { Pod } from '#engine/api/generated/core-v1'
import { controllerOf } from '#engine/api/object'
import { volumeWait } from '#engine/explain/storage/volume-wait'
import { equalityRow } from '../cluster/comparison'
import type { Comparison, Kind, RelatedObjects, Tone } from '../kind'
import { pendingResizeOf } from '../load/pressure'
import { containerViews } from './container-view'
import { readyContainers } from './containers'
import { isNodeNotReady, type PodState, podView } from './state'

const TONES: { readonly [state in PodState]: Tone } = {
  unscheduled: 'amber',
  creating: 'blue',
  running: 'blue',
  ready: 'green',
  succeeded: 'green',
  failed: 'red',
  'backing-off': 'red',
  terminating: 'grey',
  unknown: 'grey',
  off: 'grey',
}

export const pod = {
  status(object, related) {
    const { state, word, sentence } = podView(object, { nodeReady: nodeReadyOf(object, related) })
    return { tone: TONES[state], word, sentence }
  },
  next(object, related) {
    const nodeReady = nodeReadyOf(object, related)
    const wait = related.storage && volumeWait(object, related.storage)
    return wait && nodeReady !== 'Unknown' ? wait.next : nextSteps(object, nodeReady)
  },
  comparison: comparisonOf,
  conditions: {
    PodScheduled: { yes: 'It has a node.', no: 'It has no node yet.' },
    PodReadyToStartContainers: {
      yes: 'Its sandbox and network are ready.',
      no: "Its sandbox and network aren't ready yet.",
    },
    Initialized: {
      yes: 'All init containers have completed.',
      no: 'Init containers still have to complete.',
    },
    ContainersReady: { yes: 'All containers are ready.', no: 'Not all containers are ready.' },
    Ready: { yes: 'Services can send it requests.', no: 'Services send it no requests.' },
    PodResizePending: {
      yes: "The kubelet hasn't accepted its new resources.",
      no: 'No resize is pending.',
      inverse: true,
    },
    DisruptionTarget: {
      yes: 'It is about to be terminated by a disruption.',
      no: 'No disruption is about to terminate it.',
      inverse: true,
    },
  },
  details: ({ spec, status }) => {
    const { priority = 0, priorityClassName } = spec ?? {}
    const priorityText = `${priority}${priorityClassName ? `, ${priorityClassName}` : ''}`
    return {
      title: 'Overview',
      facts: [
        { label: 'Pod IP', text: status?.podIPs?.map(({ ip }) => ip).join(', ') || 'none' },
        { label: 'QoS class', text: status?.qosClass ?? 'none' },
        { label: 'Restart policy', text: spec?.restartPolicy ?? 'Always' },
        { label: 'Grace period', text: `${spec?.terminationGracePeriodSeconds ?? 30} s` },
        { label: 'Priority', text: priorityText },
        { label: 'Service account', text: spec?.serviceAccountName ?? 'default' },
      ],
    }
  },
  selects: (object) => (one) => one.metadata.uid === object.metadata.uid,
} satisfies Kind<Pod>

function nodeReadyOf({ spec }: Pod, { nodeReady }: RelatedObjects): string | undefined {
  return nodeReady[spec?.nodeName ?? '']
}

function comparisonOf(object: Pod): readonly Comparison[] {
  const { spec, status } = object
  const inits = (spec?.initContainers ?? []).filter(
    (container) => container.restartPolicy !== 'Always',
  )
  const isDone = (name: string) =>
    status?.initContainerStatuses?.some(
      (status) => status.name === name && status.state?.terminated?.exitCode === 0,
    )
  const { ready, total } = readyContainers(object)
  const phase = status?.phase ?? 'none'
  const hasSucceeded = phase === 'Succeeded'
  return [
    {
      label: 'Phase',
      desired: spec?.restartPolicy === 'Always' ? 'Running' : 'Succeeded',
      observed: phase,
      matches: phase === 'Running' || hasSucceeded,
    },
    ...(inits.length > 0
      ? [
          equalityRow(
            'Init containers',
            inits.length,
            inits.filter(({ name }) => isDone(name)).length,
          ),
        ]
      : []),
    {
      label: 'Ready containers',
      desired: String(total),
      observed: String(ready),
      matches: hasSucceeded || ready === total,
    },
  ]
}

/** Returns a pod's next steps, apart from its timers. */
function nextSteps(object: Pod, nodeReady: string | undefined): readonly string[] {
  const view = podView(object, { nodeReady })
  const owner = controllerOf(object)
  const node = object.spec?.nodeName ?? 'a node'
  switch (view.state) {
    case 'unscheduled':
      return [unscheduledStep(view.word)]
    case 'creating':
      if (view.word === 'Scheduled') {
        return [`The kubelet on ${node} sets up network and volumes, then pulls images.`]
      }
      return view.word.startsWith('Init:')
        ? ['When this init container has succeeded, the next container starts.']
        : ['When the images are pulled, the kubelet starts the containers.']
    case 'running':
      return ['When it becomes ready, Services send it requests.']
    case 'succeeded':
      return ['Nothing. The pod has finished.']
    case 'failed':
      if (object.status?.phase !== 'Failed') return ['The kubelet keeps retrying.']
      return owner && owner.kind !== 'Node'
        ? [`${owner.kind} ${owner.name} decides whether to replace it.`]
        : ["Nothing. This pod has no controller, so it won't be replaced."]
    case 'off':
    case 'unknown':
      return [`When ${node} responds again, its kubelet reports the state of the pod.`]
    case 'terminating':
      return isNodeNotReady(nodeReady)
        ? [`It is removed when ${node} responds again, or when you force delete it.`]
        : ['When its containers have stopped, the kubelet removes it.']
    case 'backing-off':
      return view.countdown || containerViews(object).some((one) => one.isInCrashLoop)
        ? []
        : ['The kubelet tries again when its back-off ends.']
    case 'ready': {
      const resize = pendingResizeOf(object)
      return resize ? [resize.next] : []
    }
  }
}

function unscheduledStep(word: string): string {
  if (word === 'SchedulingGated') return 'No scheduling until its scheduling gates are removed.'
  return word === 'Pending'
    ? 'The scheduler chooses a node.'
    : 'The scheduler tries again when nodes or pods change.'
}
