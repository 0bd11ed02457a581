// Lists the failures that can happen to an app in its cluster.
import type { LabCommand } from '../../lab/commands/commands'
import { capitalize, formatList } from '../../lab/explanations/words'
import type { ClusterSpec } from '../../lab/spec/spec'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import type { LabState } from '../../lab/state'
import { groupBy } from '../../std/group-by'
import { kubectl } from '../../transfer/remedies/obstacle'
import type { Experiment, Workload } from '../report'
import { shellName } from './host'

const typed = (line: string): readonly LabCommand[] => [
  { type: 'typeLine', session: shellName, line, within: '0s' },
]
const powerOff = (machines: readonly string[]): readonly LabCommand[] =>
  machines.map((machine) => ({ type: 'powerOff', machine }))

/** Returns all experiments, the likely worst of each kind first. */
export function planExperiments(
  workloads: readonly Workload[],
  state: LabState,
  spec: ClusterSpec,
): readonly Experiment[] {
  const used = workloads.filter(({ use }) => use !== 'unused')
  const own = used
    .filter(({ namespace }) => !isSystemNamespace(namespace))
    .sort((a, b) => riskOf(b, 1) - riskOf(a, 1))
  const podCountOn = ({ pods }: Workload, machines: readonly string[]) =>
    pods.filter(({ node }) => machines.includes(node)).length
  const on = (machines: readonly string[]) =>
    used.filter((one) => podCountOn(one, machines) > 0).map(({ id }) => id)
  const riskOn = (machines: readonly string[]) =>
    used.reduce((sum, one) => sum + riskOf(one, podCountOn(one, machines)), 0)

  const running = state.machines.filter(({ power }) => power === 'on')
  const workers = running
    .filter(({ role }) => role === 'worker')
    .map(({ id }) => ({ id, risk: riskOn([id]) }))
    .sort((a, b) => b.risk - a.risk)
  // A provider spreads its own masters.
  const nodes = running.filter(
    ({ role }) => role === 'worker' || (role === 'master' && !spec.hosted) || role === 'etcd',
  )
  // Follow starts at the first command, and a worker's loss has the longer story.
  nodes.sort((a, b) => Number(b.role === 'worker') - Number(a.role === 'worker'))
  const zones = [...groupBy(nodes, ({ zone }) => zone)]
    .map(([zone, machines]) => ({ zone, machines: machines.map(({ id }) => id) }))
    .filter(({ zone, machines }) => zone && machines.length > 1 && machines.length < nodes.length)
    .sort((a, b) => riskOn(b.machines) - riskOn(a.machines))

  const outage = (id: string, title: string, event: string, machines: readonly string[]) => {
    const kind = id.split('/')[0] as Experiment['kind']
    return { id, kind, title, event, commands: powerOff(machines), workloads: on(machines) }
  }
  const [leader, ...followers] = spec.hosted ? [] : quorumOf(state)
  return [
    ...workers.map(({ id }) =>
      outage(`power-off/${id}`, `${id} loses power`, `the loss of ${id}`, [id]),
    ),
    ...zones.map(({ zone, machines }) =>
      outage(`zone/${zone}`, `Zone ${zone} loses power`, `the loss of zone ${zone}`, machines),
    ),
    ...workers.map(({ id }) => drain(id, on([id]))),
    ...own.map((workload) => deletePod(workload, own)),
    ...own.flatMap((workload) => rollout(workload, own)),
    ...(leader
      ? [
          outage('leader', `etcd's leader, ${leader}, loses power`, "the loss of etcd's leader", [
            leader,
          ]),
        ]
      : []),
    ...(leader && followers.length > 0
      ? [
          outage(
            'quorum',
            `${formatList([leader, ...followers])} lose power, and etcd its quorum`,
            "the loss of etcd's quorum",
            [leader, ...followers],
          ),
        ]
      : []),
  ]
}

/** Scores the loss of some pods. The last pod of a required workload outweighs all others. */
function riskOf({ pods, use }: Workload, lostCount: number): number {
  const share = lostCount / pods.length
  return use === 'required' ? (share >= 1 ? 100 : share) : share / 100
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

function drain(node: string, workloads: Experiment['workloads']): Experiment {
  return {
    id: `drain/${node}`,
    kind: 'drain',
    title: `${node} is drained`,
    event: `the drain of ${node}`,
    commands: typed(kubectl('drain', node, '--ignore-daemonsets', '--delete-emptydir-data')),
    workloads,
  }
}

/** Returns a workload's name, with its namespace and kind if another has the same name. */
function labelOf({ id, name }: Workload, all: readonly Workload[]): string {
  return all.some((other) => other.name === name && other.id !== id) ? id : name
}

function deletePod(workload: Workload, all: readonly Workload[]): Experiment {
  const { id, namespace, pods } = workload
  const pod = `${pods.length === 1 ? 'the' : 'a'} pod of ${labelOf(workload, all)}`
  return {
    id: `delete-pod/${id}`,
    kind: 'delete-pod',
    title: `${capitalize(pod)} is deleted`,
    event: `the deletion of ${pod}`,
    commands: typed(kubectl('delete', 'pod', pods[0]?.name ?? '', '-n', namespace)),
    workloads: [id],
  }
}

function rollout(workload: Workload, all: readonly Workload[]): readonly Experiment[] {
  const { id, kind, namespace, name } = workload
  if (!['Deployment', 'StatefulSet', 'DaemonSet'].includes(kind)) return []
  const target = [`${kind.toLowerCase()}/${name}`, '-n', namespace]
  const line = `${kubectl('rollout', 'restart', ...target)} && ${kubectl('rollout', 'status', ...target)}`
  const label = labelOf(workload, all)
  const [title, event] = [`${label} is rolled out again`, `a rollout of ${label}`]
  return [
    { id: `rollout/${id}`, kind: 'rollout', title, event, commands: typed(line), workloads: [id] },
  ]
}
