// Reads the scheduler's "0/N nodes are available" message.

import { formatCount, formatList } from '../../../lab/explanations/words'

/** The pattern of each filter's reason, with its words for one node and for several. */
const filters = {
  pods: [/^Too many pods/, 'is at its pod limit', 'are at their pod limit'],
  cpu: [/^Insufficient cpu/, 'has too little unrequested CPU', 'have too little unrequested CPU'],
  memory: [
    /^Insufficient memory/,
    'has too little unrequested memory',
    'have too little unrequested memory',
  ],
  resource: [
    /^Insufficient/,
    'lacks a resource that it asks for',
    'lack a resource that it asks for',
  ],
  cordon: [/were unschedulable/, 'is cordoned', 'are cordoned'],
  taint: [
    /untolerated taint/,
    "has a taint that it doesn't tolerate",
    "have taints that it doesn't tolerate",
  ],
  labels: [
    /node affinity\/selector/,
    'lacks the labels it asks for',
    'lack the labels it asks for',
  ],
  podAffinity: [
    /pod affinity rules/,
    "isn't near the pods it asks for",
    "aren't near the pods it asks for",
  ],
  antiAffinity: [
    /anti-affinity rules/,
    'runs a pod it must keep away from',
    'run pods it must keep away from',
  ],
  spreadLabel: [
    /topology spread.*missing required label/,
    'lacks the label of its topologyKey',
    'lack the label of its topologyKey',
  ],
  spread: [/topology spread/, 'would make its pods uneven', 'would make its pods uneven'],
  noVolume: [
    /persistent volumes to bind/,
    'has no volume for its claim',
    'have no volume for its claim',
  ],
  volumeZone: [
    /PersistentVolume's node affinity|volume zone/,
    "can't reach its volume",
    "can't reach its volume",
  ],
  volumeCount: [/max volume count/, 'is at its disk limit', 'are at their disk limit'],
  profile: [/scheduler-enforced/, 'is excluded by its scheduler', 'are excluded by its scheduler'],
  noDevice: [/allocate all claims/, 'has no free device for it', 'have no free device for it'],
  devices: [/resourceclaim not available/, "can't reach its devices", "can't reach its devices"],
  ports: [/free ports/, 'has its port in use', 'have its port in use'],
} as const

export type SchedulerFilter = keyof typeof filters

export interface SchedulerVerdict {
  /** The message without the result of preemption. */
  readonly summary: string
  /** The filters that rejected nodes. Empty if the pod was rejected before any node was checked. */
  readonly filters: readonly SchedulerFilter[]
  /** The reasons in plain words, to follow "because". */
  readonly clause: string
}

const clausesMax = 2

export function readVerdict(message: string): SchedulerVerdict {
  const end = message.search(/\. (?:no new claims|still not schedulable|preemption:)/)
  const summary = end < 0 ? message : message.slice(0, end + 1)
  const [, list = ''] = /nodes are available: (.*?)(?:\. |\.$|$)/.exec(summary) ?? []
  const found = list.split(/, (?=\d)/).flatMap((part) => {
    const [, count = '', reason = ''] = /^(\d+) (?:node\(s\) )?(.*)$/.exec(part) ?? []
    const filter = (Object.keys(filters) as SchedulerFilter[]).find((one) =>
      filters[one][0].test(reason),
    )
    return filter ? [{ filter, count: Number(count) }] : []
  })
  // Masters are tainted in every cluster, so taints are mentioned only if they are the only reason.
  const withoutTaints = found.filter(({ filter }) => filter !== 'taint')
  const clauses = (withoutTaints.length > 0 ? withoutTaints : found)
    .slice(0, clausesMax)
    .map(({ filter, count }, index) => {
      const nodes = index === 0 ? formatCount(count, 'node') : String(count)
      return `${nodes} ${filters[filter][count === 1 ? 1 : 2]}`
    })
  const clause = podClause(summary) ?? (formatList(clauses) || 'no node fits')
  return { summary, filters: found.map(({ filter }) => filter), clause }
}

/** Returns in plain words a reason that applies to every node, such as a missing claim. Undefined if there is none. */
function podClause(message: string): string | undefined {
  const [, claim, state] =
    /persistentvolumeclaim "([^"]+)" (not found|is being deleted)/.exec(message) ?? []
  if (claim) return `claim ${claim} ${state === 'not found' ? "doesn't exist" : state}`
  const [, deviceClass] = /device class (\S+) does not exist/.exec(message) ?? []
  if (deviceClass) return `DeviceClass ${deviceClass} doesn't exist`
  if (message.includes('unbound immediate')) return 'its claim has no volume'
  return message.includes('ReadWriteOncePod')
    ? 'another pod uses its ReadWriteOncePod claim'
    : undefined
}
