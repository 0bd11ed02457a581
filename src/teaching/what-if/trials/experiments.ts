// Lists the failures that can happen to an app in its cluster.
import type { DaemonSet, Deployment } from '#engine/api/generated/apps-v1'
import { kubectl } from '#engine/import-export/remedies/obstacle'
import type { LabCommand } from '#engine/lab/commands/commands'
import { formatList } from '#engine/lab/explanations/words'
import { actsAsWorker } from '#engine/lab/machine-roles'
import type { ClusterSpec } from '#engine/lab/spec/spec'
import type { LabState } from '#engine/lab/state'
import { groupBy } from '#engine/std/group-by'
import { containerAt } from '../fixes/changes'
import { type Experiment, labelOf, type TestedWorkload, type WorkloadId } from '../report'
import type { Survey } from '../trial'
import { shellName } from './host'
import { withBadPlacement } from './placement'

/** An upgrade of a larger cluster is tried on this many workers, the likely worst ones. */
const upgradedWorkersMax = 6

const typed = (line: string): readonly LabCommand[] => [
  { type: 'typeLine', session: shellName, line, within: '0s' },
]
const powerOff = (machines: readonly string[]): readonly LabCommand[] =>
  machines.map((machine) => ({ type: 'powerOff', machine }))

const drainLine = (node: string) =>
  kubectl('drain', node, '--ignore-daemonsets', '--delete-emptydir-data')
const upgradeLines = (node: string) => [
  drainLine(node),
  `lab restart --machine ${node}`,
  'sleep 30',
  kubectl('wait', 'node', node, '--for=condition=Ready', '--timeout=5m'),
  kubectl('uncordon', node),
]

/** Returns all experiments, the likely worst of each kind first. */
export function planExperiments(
  { workloads, stores }: Pick<Survey, 'workloads' | 'stores'>,
  state: LabState,
  spec: ClusterSpec,
): readonly Experiment[] {
  const byRisk = (a: readonly string[], b: readonly string[]) =>
    riskOn(workloads, b) - riskOn(workloads, a)
  const quorum = spec.hosted ? [] : quorumOf(state)
  const losesQuorum = (machines: readonly string[]) =>
    state.etcd.filter(({ machine }) => machines.includes(machine)).length >= (quorum.length || 1)
  const inOrder = podHosts(state, workloads)
  const outage = (id: string, title: string, machines: readonly string[]): Experiment => {
    const [kind, subject = 'cluster'] = id.split('/') as [Experiment['kind'], string?]
    const hit = workloads.filter((one) => podCountOn(one, machines) > 0).map(({ id }) => id)
    return {
      id,
      kind,
      subject,
      title,
      commands: powerOff(machines),
      machines,
      workloads: hit,
      losesQuorum: kind !== 'drain' && kind !== 'upgrade' && losesQuorum(machines),
      ...(inOrder.length === 1 && machines.includes(inOrder[0]!) && { losesOnlyNode: true }),
    }
  }
  // A provider spreads its own masters.
  const nodes = state.machines.filter(
    ({ role, power }) =>
      power === 'on' &&
      (role === 'worker' || (role === 'master' && !spec.hosted) || role === 'etcd'),
  )
  // Explain starts at the first command, and a worker's loss has the longer story.
  nodes.sort((a, b) => Number(b.role === 'worker') - Number(a.role === 'worker'))
  const workers = inOrder.toSorted((a, b) => byRisk([a], [b]))
  const zones = [...groupBy(nodes, ({ zone }) => zone)].flatMap(([zone, all]) => {
    if (!zone || all.length === nodes.length) return []
    const machines = all.map(({ id }) => id)
    const others = machines.filter((id) => !workers.includes(id))
    const isRepeat =
      machines.length - others.length <= 1 &&
      !losesQuorum(machines) &&
      riskOn(workloads, others) === 0
    const subject = `zone ${zone}`
    return { ...outage(`zone/${zone}`, `${subject} loses power`, machines), subject, isRepeat }
  })
  const upgraded = inOrder.filter((id) => workers.indexOf(id) < upgradedWorkersMax)
  const count = upgraded.length < workers.length ? upgraded.length : 'all'
  const upgrade =
    workers.length === 1 ? `${workers[0]} is upgraded` : `${count} workers are upgraded in turn`
  const own = workloads.toSorted((a, b) => riskOf(b, 1) - riskOf(a, 1))
  return [
    ...workers.map((id) => outage(`power-off/${id}`, `${id} loses power`, [id])),
    ...zones.sort((a, b) => byRisk(a.machines, b.machines)),
    upgraded.length > 0 && {
      ...outage('upgrade', upgrade, upgraded),
      commands: typed(upgraded.flatMap(upgradeLines).join(' && ')),
    },
    ...workers.map((id) => ({
      ...outage(`drain/${id}`, `${id} is drained`, [id]),
      commands: typed(drainLine(id)),
    })),
    ...own.flatMap((workload) =>
      experimentsOn(workload, labelOf(workload, own)).map((one) =>
        withBadPlacement(one, workload, { workers, stores }),
      ),
    ),
    quorum.length > 0 &&
      !workers.includes(quorum[0]!) &&
      outage('leader', `etcd's leader, ${quorum[0]}, loses power`, quorum.slice(0, 1)),
    quorum.length > 1 &&
      outage('quorum', `${formatList(quorum)} lose power, and etcd its quorum`, quorum),
  ].filter((experiment) => experiment !== false)
}

/** Returns the running workers. A master counts if it has no taint, or has a pod other than a DaemonSet's. */
function podHosts({ machines }: LabState, workloads: readonly TestedWorkload[]): readonly string[] {
  const hasPod = (id: string) =>
    workloads.some((one) => one.kind !== 'DaemonSet' && podCountOn(one, [id]) > 0)
  return machines
    .filter((one) => one.power === 'on' && (actsAsWorker(one) || hasPod(one.id)))
    .map(({ id }) => id)
}

/**
 * Returns the experiment that gives a workload the same failure after its pods may have moved. It hits
 * as many of those pods as possible, and as little else. Undefined if no such experiment hits one.
 */
export function sameFailure(
  { kind, losesQuorum, placement }: Experiment,
  id: WorkloadId,
  { experiments, workloads }: Survey,
): Experiment | undefined {
  const own = workloads.filter((one) => one.id === id)
  return experiments
    .filter(
      (one) => one.kind === kind && one.losesQuorum === losesQuorum && one.workloads.includes(id),
    )
    .map((one) => (placement === 'the same worker' && one.alternative) || one)
    .sort((a, b) => riskOn(own, a.machines) - riskOn(own, b.machines))
    .at(-1)
}

const podCountOn = ({ pods }: TestedWorkload, machines: readonly string[]) =>
  pods.filter(({ node }) => machines.includes(node)).length

const riskOn = (workloads: readonly TestedWorkload[], machines: readonly string[]) =>
  workloads.reduce((sum, one) => sum + riskOf(one, podCountOn(one, machines)), 0)

/** Scores the loss of some pods. The last pod of a workload that matters outweighs all others. */
function riskOf({ pods, isMinor }: TestedWorkload, lostCount: number): number {
  const share = lostCount / pods.length
  if (isMinor) return share / 100
  return share >= 1 ? 100 : share
}

/** Returns the fewest machines, the leader's first, without which etcd has no quorum. */
function quorumOf({ etcd, etcdVoterCount = etcd.length }: LabState): readonly string[] {
  const voters = etcd.filter(({ role, nonVoter }) => role !== 'down' && !nonVoter)
  const leader = voters.find(({ role }) => role === 'leader')
  if (!leader) return []
  const spareCount = voters.length - (Math.floor(etcdVoterCount / 2) + 1)
  const followers = voters.filter((voter) => voter !== leader).slice(0, spareCount)
  return [leader, ...followers].map(({ machine }) => machine)
}

function experimentsOn(workload: TestedWorkload, subject: string): readonly Experiment[] {
  const { id, kind, namespace, name, pods, ports, object } = workload
  const experiment = (kind: Experiment['kind'], title: string, ...commands: string[][]) => ({
    id: `${kind}/${id}`,
    kind,
    subject,
    title,
    commands: typed(commands.map((args) => kubectl(...args, '-n', namespace)).join(' && ')),
    machines: [],
    workloads: [id],
  })
  const pod = `${pods.length === 1 ? 'the' : 'a'} pod of ${subject}`
  const deletion = experiment('delete-pod', `${pod} is deleted`, ['delete', `pod/${pods[0]?.name}`])
  if (!object || !['Deployment', 'StatefulSet', 'DaemonSet'].includes(kind)) return [deletion]
  const { template, paused, updateStrategy } = (object as Deployment & DaemonSet).spec
  if (!template.spec || paused || updateStrategy?.type === 'OnDelete') return [deletion]
  const target = `${kind.toLowerCase()}/${name}`
  const { name: container, image = '' } = containerAt(template.spec, ports[0])
  const absent = `${container}=${image.replace(/(:[^/@]*)?(@.*)?$/, '')}:does-not-exist`
  return [
    deletion,
    experiment(
      'rollout',
      `${subject} is rolled out again`,
      ['rollout', 'restart', target],
      ['rollout', 'status', target],
    ),
    experiment('bad-image', `${subject} gets a missing image`, ['set', 'image', target, absent]),
  ]
}
