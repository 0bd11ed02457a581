// The words of every effect: a sentence for results and captions, and a label for auto-pauses.
import { machineNames } from '../../lab/diagnosis/wording'
import { distinctName, indexNames } from '../../lab/explanations/distinct-names'
import type { Effect, Happening, Reasons } from '../../lab/explanations/effect'
import { formatCount, formatList, pluralize } from '../../lab/explanations/words'
import type { StepObject } from '../../sim/causes'

/** The parts of a sentence about an effect. */
interface Parts {
  /** `a pod of web`. */
  readonly pods: string
  /** `a pod`, `2 pods`. */
  readonly some: string
  readonly count: number
  /** `the ReplicaSet of web`, `StatefulSet db`. */
  readonly owner: string
  readonly nodes: string
  readonly detail: string
  /** `was`, `has`, `its` and `it` are singular or plural, to agree with `pods`. */
  readonly was: string
  readonly has: string
  readonly its: string
  readonly it: string
  /** Returns a verb in the singular or the plural, to agree with `nodes`. */
  nodesVerb(word: string): string
}

type Sentences<Reason extends string> = { readonly [reason in Reason]: (parts: Parts) => string }

const added: Sentences<Reasons['added']> = {
  created: ({ pods, was }) => `${pods} ${was} created`,
  count: ({ owner, some }) => `${owner} made ${some} to reach the wanted number`,
  template: ({ owner, some }) => `${owner} made ${some} from the changed template`,
  node: ({ owner, some }) => `${owner} made ${some}, to have one on each eligible node`,
  schedule: ({ owner, some }) => `the schedule came due, so ${owner} made ${some}`,
  replacement: ({ owner, some, count }) =>
    `${owner} lacked ${some}, and made ${count === 1 ? 'another' : 'new ones'}`,
}

const ended: Sentences<Reasons['ended']> = {
  deleted: ({ pods, was }) => `${pods} ${was} deleted`,
  evicted: ({ pods, was, nodes }) => `${pods} ${was} evicted from ${nodes}`,
  count: ({ owner, some, it }) => `${owner} had ${some} too many, and deleted ${it}`,
  template: ({ pods, was }) => `${pods} ${was} deleted for having another template`,
  node: ({ pods, was, nodes, nodesVerb }) =>
    `${nodes} ${nodesVerb('is')} no longer eligible, so ${pods} ${was} deleted`,
  jobStopped: ({ owner, some }) => `${owner} deleted ${some} that had not finished`,
  ownerGone: ({ pods, its, detail }) =>
    `the garbage collector deleted ${pods}, because ${its} owner ${detail ? 'is missing' : 'was deleted'}`,
  namespaceGone: ({ pods, was, its }) => `${pods} ${was} deleted with ${its} namespace`,
  taint: ({ pods, was, nodes, detail }) =>
    `${pods} didn't tolerate the taint ${detail} on ${nodes}, and ${was} evicted`,
  tolerationOver: ({ pods, was, its, nodes, detail }) =>
    `${pods} ${was} evicted from ${nodes} when ${its} tolerationSeconds for the taint ${detail} ran out`,
  preempted: ({ pods, detail }) =>
    `the scheduler removed ${pods} for ${detail || 'another pod'}, which has a higher priority`,
  pressure: ({ pods, nodes, nodesVerb, detail }) =>
    `${nodes} ${nodesVerb('was')} low on ${detail}, so the kubelet evicted ${pods}`,
  storageLimit: ({ pods, was }) => `${pods} exceeded a limit on local storage, and ${was} evicted`,
  nodeLost: ({ pods, was, nodes, nodesVerb, detail }) =>
    `${nodes} ${nodesVerb('was')} NotReady for ${detail}, so ${pods} ${was} evicted`,
  nodeGone: ({ pods, was, nodes }) => `${pods} ${was} deleted, because ${nodes} had no Node`,
  shutdown: ({ pods, nodes }) => `the kubelet ended ${pods} for the shutdown of ${nodes}`,
  succeeded: ({ pods }) => `${pods} succeeded`,
  failed: ({ pods, detail }) => `${pods} failed (${detail})`,
}

const memoryEnds: { readonly [scope: string]: string } = {
  limit: 'used more memory than the limit allows',
  pod: "got OOMKilled at the whole pod's memory limit",
  node: 'got OOMKilled when the whole machine ran out of memory',
}

/** The predicates of a sentence about containers. */
const containerEnds: Sentences<Reasons['restarted']> = {
  exit: ({ detail }) => `ended with exit code ${detail}`,
  probe: ({ detail }) => `failed the ${detail}`,
  memory: ({ detail }) => memoryEnds[detail] ?? 'got OOMKilled',
  podChanged: () => 'had to follow a change of the pod',
  reboot: ({ nodes }) => `had stopped on ${nodes}`,
}

const rooms: Sentences<Reasons['placed']> = {
  nodeAdded: ({ detail }) => `, because ${detail} became available`,
  uncordoned: ({ detail }) => `, because ${detail} was uncordoned`,
  untainted: ({ detail }) => `, because ${detail} lost a taint`,
  labelled: ({ detail }) => `, because ${detail} has the right labels now`,
  podEnded: ({ detail }) => `, because ${detail} made room`,
  podChanged: ({ it, was }) => ` after ${it === 'it' ? it : 'they'} ${was} changed`,
  ungated: ({ detail }) => `, because the scheduling gate ${detail} was removed`,
  claimChanged: ({ detail }) => `, because claim ${detail} can be used now`,
  other: () => '',
}

const somePods = (count: number) => (count === 1 ? 'a pod' : `${count} pods`)

export const workloadNames = (workloads: readonly StepObject[]): string =>
  workloads.length > 2
    ? formatCount(workloads.length, 'workload')
    : formatList(workloads.map((one) => distinctName(one, indexNames(workloads))))

/** Returns `a pod of web`, `2 pods of web and api`, or the names of bare pods. */
export function podsText({ count, workloads }: Pick<Effect, 'count' | 'workloads'>): string {
  if (workloads.length > 2) return somePods(count)
  const isBare = workloads.every(({ kind }) => kind === 'Pod')
  const lead = isBare ? pluralize(count, 'pod') : `${somePods(count)} of`
  return `${lead} ${workloadNames(workloads)}`
}

function ownerText({ workloads, controller }: Effect): string {
  const names = workloadNames(workloads)
  if (workloads[1]) return `the controllers of ${names}`
  return controller === workloads[0]?.kind
    ? `${controller} ${names}`
    : `the ${controller} of ${names}`
}

function clauseOf(effect: Effect, parts: Parts): string {
  const { pods, owner, count, has, it, its, nodes, detail } = parts
  switch (effect.type) {
    case 'added':
      if (effect.controller === 'Node')
        return `the kubelet published ${pods}, which it runs from a file`
      return added[effect.reason](parts)
    case 'ended':
      return ended[effect.reason](parts)
    case 'restarted': {
      const subject = count === 1 ? 'a container' : 'containers'
      return `${subject} in ${pods} ${containerEnds[effect.reason](parts)}, so the kubelet restarted ${it}`
    }
    case 'initialized':
      return `Init container ${detail} ended, so ${pods} could go on starting`
    case 'released':
      if (effect.reason === 'orphaned') return `${pods} ${has} no owner now`
      return `${pods} no longer ${has} ${detail ? `the label ${detail}` : 'the right labels'}, so ${its} ${effect.controller || 'controllers'} released ${it}`
    case 'adopted':
      return `${owner} adopted ${parts.some} with matching labels and no owner`
    case 'placed':
      return `the scheduler placed ${pods} on ${nodes}${rooms[effect.reason](parts)}`
    case 'joined':
      return `Service ${detail.split('/')[1]} now leads to ${pods}`
    case 'left':
      return `Service ${detail.split('/')[1]} no longer leads to ${pods}`
  }
}

export interface EffectWording {
  /** Text that names the pods, in place of the default, such as `a pod of web`. */
  readonly pods?: string
  /** Continues the sentence: `, and made another`. */
  readonly rest?: string
}

/** Returns an effect's sentence. */
export function effectText(effect: Effect, { pods, rest = '' }: EffectWording = {}): string {
  // One container can restart many times.
  const count = effect.type === 'restarted' ? effect.pods.length : effect.count
  const clause = clauseOf(effect, {
    pods: pods ?? podsText({ ...effect, count }),
    some: somePods(count),
    count,
    owner: ownerText(effect),
    nodes: machineNames(effect.nodes.toSorted()),
    detail: effect.detail,
    was: pluralize(count, 'was'),
    has: pluralize(count, 'has'),
    its: pluralize(count, 'its'),
    it: count === 1 ? 'it' : 'them',
    nodesVerb: (word) => pluralize(effect.nodes.length, word),
  })
  // Capitalize the first word only if it is an ordinary word, and not the name of an object or a machine.
  const start = /^(?=(a|the|pods?|containers|its|their) )./
  return `${clause.replace(start, (letter) => letter.toUpperCase())}${rest}.`
}

const endLabels: { readonly [reason in Reasons['ended']]?: (pods: string) => string } = {
  evicted: (pods) => `evicted ${pods}`,
  preempted: (pods) => `removed ${pods} for a higher priority`,
  ownerGone: (pods) => `saw no owner: deleted ${pods}`,
}

/** Returns what the actor did to `pods`, for an auto-pause. */
export const endLabel = ({ reason }: Pick<Happening<'ended'>, 'reason'>, pods: string): string =>
  endLabels[reason]?.(pods) ?? `deleted ${pods}`
