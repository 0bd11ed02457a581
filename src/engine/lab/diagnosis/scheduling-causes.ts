// The causes of a pod that has no node.

import { formatCount, formatList } from '../explanations/words'
import { type CauseTable, row } from './cause-row'
import { type Names, names, type Words } from './wording'

/** What keeps a pod off a node, as the predicates for one node and for several. */
const obstacles = {
  cordoned: ['is cordoned', 'are cordoned'],
  unavailable: ['is unavailable', 'are unavailable'],
  labels: ['has other labels', 'have other labels'],
  taint: ['has a taint', 'have a taint'],
  volume: ["can't reach the volume", "can't reach the volume"],
  room: ['has no room', 'have no room'],
  port: ['has the host port in use', 'have the host port in use'],
  placement: ['would break a placement rule', 'would break a placement rule'],
} as const
export type SchedulingObstacle = keyof typeof obstacles
type Rejected = { readonly machines: Names; readonly why: SchedulingObstacle }

/** `others` are the remaining nodes, of which several with one obstacle are only counted. */
function needsNodeText({
  count,
  others,
  ...first
}: Rejected & { count: number; others: readonly Rejected[] }): Words {
  const clauses = [first, ...others].map(({ machines, why }, index) => {
    const isPlural = machines.length > 1
    const subject =
      isPlural && index > 0 ? formatCount(machines.length, 'node') : names(machines, 'node')
    return `${subject} ${obstacles[why][Number(isPlural)]}`
  })
  const reasons = clauses.length === 2 ? clauses.join(', and ') : formatList(clauses)
  return [
    `node ${first.why}`,
    `${count > 1 ? `${count} pods are` : 'The pod is'} Pending because ${reasons}.`,
  ]
}

/** Why a Deployment's old pods keep a new one from starting. */
const rolloutObstacles = {
  antiAffinity: 'Pod anti-affinity keeps the new pod away from the old pods',
  port: 'The old pods have the host port that the new pod needs',
  room: 'The old pods leave no room for the new pod on their nodes',
  quota: 'The old pods leave no room for a new pod in the ResourceQuota',
} as const
export type RolloutObstacle = keyof typeof rolloutObstacles

export const schedulingCauses = {
  scheduling: row({
    words: ({ pod }: { pod: string }) => ['Pending', `${pod} waits for the scheduler.`],
    isBrief: true,
  }),
  awaitsRoom: ({ pod, what }: { pod: string; what: string }) => [
    'Pending',
    `${pod} is Pending at least until ${what}.`,
  ],
  gated: ({ gate }: { gate: string }) => [
    'SchedulingGated',
    `The scheduling gate ${gate} holds the pod back.`,
  ],
  noScheduler: row({
    words: ({ name }: { name: string }) => [
      'no such scheduler',
      `No scheduler with the name ${name} has taken the pod.`,
    ],
    isMendable: true,
  }),
  tooLittle: (need: { resource: string; requested: string; free: string }) => [
    `asks too much ${need.resource}`,
    `A pod's request for ${need.resource} is ${need.requested}, but no node that it can use has more than ${need.free} left.`,
  ],
  noNodeLabel: ({ label }: { label: string }) => [
    'no node matches',
    `No node that takes pods has the label ${label}.`,
  ],
  tainted: ({ machines, taint }: { machines: Names; taint: string }) => [
    'taint not tolerated',
    `The pod fits only on ${names(machines, 'node')}, but doesn't tolerate the taint ${taint}.`,
  ],
  needsNode: needsNodeText,
  oldPodsInTheWay: row({
    words: ({ obstacle }: { obstacle: RolloutObstacle }) => [
      'old pods in the way',
      `${rolloutObstacles[obstacle]}. The strategy stops no old pod until a new one is ready. Set maxUnavailable: 1, so that one stops first.`,
    ],
    isMendable: true,
  }),
  /** `reasons` is a clause such as `3 nodes have its port in use`. */
  unschedulable: row({
    words: ({ reasons }: { reasons: string }) => [
      'no node fits',
      `The pod is Pending because ${reasons}.`,
    ],
    isMendable: true,
  }),
} as const satisfies CauseTable
