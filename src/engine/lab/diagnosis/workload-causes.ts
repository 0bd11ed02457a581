// The causes that concern a workload's pods as a whole.

import { formatCount, pluralize } from '../explanations/words'
import { type CauseTable, row } from './cause-row'
import { type Logged, logText, type Names, names, type On, quote } from './wording'

/** What becomes of the pods on a machine that is down. */
export type Fate =
  | 'unnoticed'
  | 'unreported'
  | 'untainted'
  | 'replaced'
  | 'replacedUnlessHeard'
  | 'evicted'
  | 'returning'
  | 'stopping'
  | 'noControlPlane'
  | 'noWorker'
  | 'notEvicted'
  | 'stillHeard'
  | 'tolerated'
  | 'unconfirmed'
  | 'tied'
  | 'noController'

type LostFigures = {
  readonly count: number
  readonly wanted: number
  readonly machines: Names
  /** Whether their containers still run, as on a machine that is only cut off. */
  readonly isRunning: boolean
  /** What their machine lacks, while they run and can still serve. */
  readonly lacks?: 'kubelet' | 'container runtime' | 'Node' | undefined
  /** True if their kubelet still renews its Node's Lease. */
  readonly hasHeartbeats?: boolean
  readonly fate: Fate
  /** True if another pod isn't ready either, so that “1 of 3” would mislead. */
  readonly hasOtherTrouble?: boolean
  /** True if their deadlines differ, so that the wait is only that of the first. */
  readonly isStaggered?: boolean
  /** Their workloads, or a bare pod's name. Undefined if a card or a sentence before names them. */
  readonly subject?: string | undefined
}

function lostText(figures: LostFigures, first: string): string {
  const { count, wanted, machines, isRunning, fate, isStaggered, lacks, subject } = figures
  const when = first && isStaggered ? `, starting${first}` : first
  const where = names(machines, 'node')
  // A DaemonSet stops wanting a lost pod, so its total would differ from its card's.
  const isShare = !figures.hasOtherTrouble && fate !== 'tied'
  const some = isShare ? `${count} of ${Math.max(count, wanted)} pods` : formatCount(count, 'pod')
  const within = subject && fate !== 'noController' ? `In ${subject}, ` : ''
  const only = within ? 'the pod' : subject ? `Pod ${subject}` : 'The pod'
  const which = wanted === 1 && count === 1 ? only : some
  const reach = figures.hasHeartbeats ? 'out of reach' : "out of the control plane's reach"
  const state = lacks ? `running without a ${lacks}` : reach
  const recovery = figures.hasHeartbeats ? 'the node recovers' : 'the machine returns'
  const lost = `${which} ${pluralize(count, 'is')} ${isRunning ? state : 'lost'} on ${where}`
  const them = count === 1 ? 'it' : 'them'
  const texts: { readonly [key in Fate]: string } = {
    unnoticed: `${lost}. Kubernetes notices that${when || ' when heartbeats are overdue'}.`,
    unreported: `${lost}. The kubelet will report its Node as NotReady.`,
    untainted: `${lost}. The countdown to eviction begins${first || " with the Node's taint"}.`,
    replaced: `${lost}, and will be replaced${when}.${when && ` Kubernetes waits in case ${recovery}.`}`,
    replacedUnlessHeard: `${lost}, and will be replaced${when}, unless a heartbeat gets through first.`,
    evicted: `${lost}, and will be evicted${when}.`,
    returning: isRunning
      ? `Kubernetes waits for the status of ${formatCount(count, 'running pod')} on ${where}.`
      : `${which} ${count === 1 ? 'comes' : 'come'} back with ${where}.`,
    stopping: `${which} ${count === 1 ? 'stops' : 'stop'} with ${where}.`,
    noControlPlane: `${lost}. Without the control plane, nothing replaces ${them}.`,
    noWorker: `${lost}. No other worker can run a replacement.`,
    notEvicted: `${lost}. So many Nodes are NotReady that Kubernetes evicts nothing.`,
    stillHeard: `${lost}. Heartbeats still arrive from there, so nothing replaces ${them}.`,
    tolerated: `${lost}. Its toleration has no time limit, so nothing evicts ${them}.`,
    unconfirmed: `${lost}. To avoid two copies, Kubernetes waits until the Node is back, deleted or marked out of service.`,
    tied: `${lost}. A DaemonSet's pod belongs to its node, so nothing replaces ${them}.`,
    noController: `${lost}. ${count === 1 ? 'It has' : 'They have'} no controller, so nothing replaces ${them}.`,
  }
  return within + texts[fate]
}

const lackingTexts = {
  kubelet: 'without kubelet',
  'container runtime': 'without runtime',
  Node: 'without Node',
}

/** Returns what all of several causes' pods lack. Undefined if that differs. */
export const commonLack = (causes: readonly LostFigures[]): LostFigures['lacks'] =>
  causes.every(({ lacks }) => lacks === causes[0]?.lacks) ? causes[0]?.lacks : undefined

export const workloadCauses = {
  podsLost: (figures: LostFigures, when: string) => [
    figures.fate === 'unconfirmed'
      ? `waits for ${names(figures.machines, 'worker')}`
      : `${figures.count} ${figures.lacks ? lackingTexts[figures.lacks] : figures.isRunning ? 'out of reach' : 'lost'}`,
    lostText(figures, when),
  ],
  reconciling: row({
    words: ({ controller }: { controller: string }) => [
      'starting',
      `The ${controller} controller has yet to act on the latest change.`,
    ],
    isBrief: true,
  }),
  starting: row({
    words: ({ pod }: { pod: string }) => ['starting', `${pod} is starting.`],
    isBrief: true,
  }),
  pulling: row({
    words: ({ machine, image }: On & { image: string }) => [
      'pulling',
      `${machine} is pulling ${image}.`,
    ],
    isBrief: true,
  }),
  stopping: ({ pod }: { pod: string }) => ['stopping', `${pod} is still stopping.`],
  held: ({ name, finalizer }: { name: string; finalizer: string }) => [
    'Terminating',
    `The finalizer ${finalizer} keeps ${name} from being deleted.`,
  ],
  /** `obstacle` is a sentence about what keeps the dependent. */
  awaitsDependent: ({
    name,
    dependent,
    obstacle,
  }: {
    name: string
    dependent: string
    obstacle: string
  }) => [
    'Terminating',
    `The foreground deletion of ${name} waits until ${dependent} is gone. ${obstacle}`,
  ],
  /** `owner` is undefined if the pod has no controller. */
  nameTaken: ({ pod, owner }: { pod: string; owner?: string }) => [
    'pod name is taken',
    `The StatefulSet can't create ${pod}, because a pod with that name exists. ${
      owner
        ? `That pod belongs to ${owner}.`
        : "That pod's labels don't match the selector. Change its labels, or delete it."
    }`,
  ],
  sliceUnlabeled: ({ slice, label }: { slice: string; label: string }) => [
    'no endpoints',
    `EndpointSlice ${slice} lacks the label ${label}, so the Service has no endpoints. Restore that label.`,
  ],
  /** `warning` is the message of the latest warning Event, if there is one. */
  stalled: ({ warning }: { warning: string | undefined }) => [
    'no progress',
    `Kubernetes makes no progress, and the cause isn't known.${warning ? ` The latest warning is ${quote(warning)}.` : ''}`,
  ],
  minReady: row({
    words: (_: object, when: string) => [
      'starting',
      `A new pod counts as available${when || ' after minReadySeconds'}.`,
    ],
    waitsFor: () => ({ phase: 'updating', purpose: 'for new pods to stay ready' }),
  }),
  paused: () => ['paused', 'The rollout is paused.'],
  oldPodBlocks: ({ pod }: { pod: string }) => [
    'old pod is broken',
    `${pod} has an earlier template, and never becomes ready. It isn't replaced until you delete it.`,
  ],
  /** A remark. `field` is undefined if no field excludes all nodes by itself. */
  noEligibleNode: ({ field }: { field?: string | undefined }) => [
    'no node fits',
    `No node matches ${field ? `its ${field}` : 'it'}, so it needs no pods.`,
  ],
  /** A remark. */
  daemonTainted: (
    { machines, taint }: { machines: Names; taint: string },
    _: string,
    it: string,
  ) => [
    'taint not tolerated',
    `${it} has no toleration for the taint ${taint}, so it gets no pod on ${names(machines, 'node')}.`,
  ],
  jobFailed: ({ message, logLine }: Logged & { message: string }) => [
    'failed',
    `The Job's controller gave up with ${quote(message)}.${logText(logLine)}`,
  ],
  firstRun: (_: object, when: string) => ['scheduled', `Its first Job starts${when}.`],
  /** A remark. `time` is such as `14:01 UTC`, and undefined if the schedule is never due. */
  nextRun: ({ time }: { time: string | undefined }, _: string, it: string) =>
    time
      ? [`next at ${time}`, `${it} starts its next Job at ${time}.`]
      : [
          'never runs',
          `${it} never starts a Job, because no date fits its schedule. Check the day and the month.`,
        ],
  podFailed: ({ pod, message, logLine }: Logged & { pod: string; message: string }) => [
    'failed',
    `${pod} has failed with ${quote(message)}, and isn't restarted.${logText(logLine)}`,
  ],
  quotaExceeded: row({
    words: (quota: { name: string; resource: string; needs: string; hard: string }) => [
      'quota exceeded',
      quota.resource === 'pods'
        ? `ResourceQuota ${quota.name} has no room for another pod. It allows ${quota.hard} in all.`
        : `ResourceQuota ${quota.name} has no room for ${quota.needs} more of ${quota.resource}. It allows ${quota.hard} in all.`,
    ],
    isMendable: true,
  }),
  quotaDemands: row({
    words: ({ name, resource }: { name: string; resource: string }) => [
      `needs ${resource}`,
      `ResourceQuota ${name} requires every container to set ${resource}.`,
    ],
    isMendable: true,
  }),
  limitRange: row({
    words: ({ rule }: { rule: string }) => [
      'violates LimitRange',
      `A LimitRange refuses its pods, because the ${rule}.`,
    ],
    isMendable: true,
  }),
  podSecurity: row({
    words: ({ level, violation }: { level: string; violation: string }) => [
      'violates PodSecurity',
      `The namespace enforces the Pod Security level ${level}, which rejects ${quote(violation)}.`,
    ],
    isMendable: true,
  }),
  refused: ({ message }: { message: string }) => [
    'pods refused',
    `The API server refuses its pods with ${quote(message)}.`,
  ],
} as const satisfies CauseTable
