// Statements about machines, drains, the control plane, diagnosed problems, and actions that had no effect.
import type { Entry } from '../../lab/diagnosis/diagnosis'
import { machineNames } from '../../lab/diagnosis/wording'
import { sentencesOf } from '../../lab/explanations/result'
import { capitalize, formatList, pluralize } from '../../lab/explanations/words'
import { kind, pods, type StatementSubject, type Subjects } from './kind'

type OnNode = { node: string }
type Leaders = { etcd: string | undefined; roles: readonly string[]; machine: string | undefined }
type Machines = { machines: readonly string[] }

/** A diagnosis entry, with the text that describes its cause. */
export type Diagnosed = { entry: Entry; text: string }

const causeText = ({ text }: Diagnosed) => sentencesOf(text)

type NoPodChanged = {
  readonly verb: 'affected' | 'restarted'
  /** True if finished pods or system pods did change, so that the sentence is only about the user's running pods. */
  readonly isOwnOnly: boolean
  /** A running pod's image, which the user has loaded or pushed again. Undefined after any other action. */
  readonly image: string | undefined
}

export const clusterKinds = {
  /** What a fault or a repair has done to its machine, or what blocks a drain. */
  fault: kind('point', causeText),
  /** What the action waits for. */
  awaited: kind('progress', causeText),
  warning: kind('warning', causeText),
  remark: kind('detail', causeText),
  /** A cause in the problem line. */
  alarm: kind('warning', causeText),

  machinesBack: kind(
    'state',
    ({ machines }: Machines) =>
      `${machineNames(machines)} ${pluralize(machines.length, 'is')} back.`,
  ),
  machinesJoined: kind(
    'state',
    ({ machines }: Machines) =>
      `${machineNames(machines)} ${pluralize(machines.length, 'has')} joined.`,
  ),
  processBack: kind(
    'state',
    ({ machine, process }: { machine: string; process: string }) =>
      `${machine} runs ${process} again.`,
  ),
  /** `etcd` is the machine of a newly elected etcd leader. `machine` holds the Lease, if `roles` has just one role. */
  leaders: kind('state', ({ etcd, roles, machine }: Leaders) => {
    const place = machine ? `, on ${machine}` : ''
    const active =
      roles[0] && `${formatList(roles)} ${pluralize(roles.length, 'is')} active again${place}`
    if (!etcd) return `${capitalize(active ?? '')}.`
    return `${etcd} leads etcd${active ? `, and ${active}` : ''}.`
  }),
  nothingToHeal: kind('detail', () => 'Nothing had to heal.'),
  podsKeepRunning: kind('aside', ({ areLost }: { areLost: boolean }) =>
    areLost
      ? 'Your pods keep running, but without heartbeats Kubernetes treats them as lost.'
      : 'Your pods keep running.',
  ),
  dnsStopped: kind('aside', ({ count, total }: { count: number; total: number }) =>
    count < total
      ? `${count} of ${total} DNS pods stopped too, so some name lookups fail.`
      : 'DNS stopped too, so name lookups fail.',
  ),
  evictedRun: kind(
    'aside',
    ({ machines, pods: all }: Machines & { pods: Subjects }) =>
      `${machineNames(machines)} still ${machines[1] ? 'run' : 'runs'} ${pods(all.length)} that Kubernetes has evicted.`,
  ),
  podsNeverMove: kind('aside', ({ machines, isNew }: Machines & { isNew: boolean }) => [
    `Running pods never move, so none of them ${isNew ? 'goes' : 'goes back'} to ${machineNames(machines)}.`,
    'The scheduler places only new pods.',
  ]),

  cordoned: kind('point', ({ node }: OnNode) => `${node} is cordoned.`),
  closedToPods: kind(
    'detail',
    ({ node }: OnNode) =>
      `No new pods start on ${node} until you uncordon it, except those of DaemonSets.`,
  ),
  podsStay: kind('detail', (_: OnNode) => 'Its pods stay.'),
  drained: kind('point', ({ node }: OnNode) => `${node} is drained.`),
  notDrained: kind('state', ({ node, count }: OnNode & { count: number }) => [
    `${node} isn't drained yet.`,
    `${pods(count)} ${pluralize(count, 'is')} still there.`,
  ]),
  drainUndone: kind(
    'point',
    ({ node, pods: all }: OnNode & { pods: Subjects }) =>
      `You uncordoned ${node} after its drain had evicted ${all.length || 'none'} of your pods.`,
  ),
  onlyCordoned: kind('reason', ({ node }: OnNode) => `${node} is only cordoned, so its pods stay.`),

  noPodChanged: kind('nothing', ({ verb, isOwnOnly, image }: NoPodChanged) => {
    const reason = image ? ', because a running container keeps its image' : ''
    return `${isOwnOnly ? 'None of your running pods' : 'No pod'} was ${verb}${reason}.`
  }),
  /** Explains why a write changed no pod. The sentences come from `results/no-effect.ts`. */
  whyNoEffect: kind(
    'detail',
    ({ sentences }: { object: StatementSubject; sentences: readonly string[] }) => sentences,
  ),
  oldConfiguration: kind(
    'note',
    (uses: { object: StatementSubject; hasVariables: boolean; hasFiles: boolean }) => [
      `A changed ${uses.object.kind} restarts no pod.`,
      !uses.hasFiles
        ? 'Variables keep their old values until the containers start again.'
        : uses.hasVariables
          ? 'Mounted files without a subPath follow after a while, but variables keep their old values.'
          : 'Mounted files follow after a while, unless they have a subPath.',
    ],
  ),
}
