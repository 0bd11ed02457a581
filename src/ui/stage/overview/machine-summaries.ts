import type { Node } from '../../../api/generated/core-v1'
import type { MachineState } from '../../../lab/state'
import { reportedComponentsOn, viewsOf } from '../../kinds/cluster/views'
import type { MachineView } from '../../kinds/machine/state'
import { shownMachineView } from '../../kinds/symptoms'
import { supports } from '../../session/capabilities'
import { type Derived, derive } from '../../session/derive'
import type { Session } from '../../session/session'
import { spoilers } from '../../session/spoilers'

/** The state of a machine that the overview displays. */
export interface MachineSummary {
  readonly id: string
  readonly role: MachineState['role']
  readonly view: MachineView
  /** True if the machine's etcd member is the leader. */
  readonly leads: boolean
  /**
   * Whether each control plane component is running, starting with the API server. Empty unless the
   * machine is a master.
   */
  readonly running: readonly boolean[]
}

const COMPONENTS = ['kube-apiserver', 'etcd', 'kube-controller-manager', 'kube-scheduler']

const WITHOUT_ETCD = COMPONENTS.filter((name) => name !== 'etcd')

/** Derives the summary of every machine. An unchanged machine keeps the same summary object. */
export function machineSummaries(session: Session): Derived<ReadonlyMap<string, MachineSummary>> {
  const { lab, cluster } = session
  const reported = supports(session, 'xray') ? [] : [viewsOf(session).components]
  interface CacheEntry {
    readonly machine: MachineState
    readonly node: Node | undefined
    readonly summary: MachineSummary
  }
  const summaryCache = new Map<string, CacheEntry>()
  let leaders: ReadonlySet<string> = new Set()
  let spoilersVersion = spoilers.version
  return derive([lab, cluster.nodes, spoilers, ...reported], (before) => {
    if (spoilers.version !== spoilersVersion) summaryCache.clear()
    spoilersVersion = spoilers.version
    const state = lab.get()
    const machines = state?.machines ?? []
    const leading = new Set(state?.etcd.filter((m) => m.role === 'leader').map((m) => m.machine))
    let changed = summaryCache.size !== machines.length || !sameSet(leading, leaders)
    leaders = leading
    const isEtcdExternal = machines.some(({ role }) => role === 'etcd')
    const components = isEtcdExternal ? WITHOUT_ETCD : COMPONENTS
    for (const machine of machines) {
      const node = cluster.nodes.get(machine.id)
      const last = summaryCache.get(machine.id)
      const leads = leading.has(machine.id)
      const same = last?.machine === machine && last.node === node && machine.links.length === 0
      const { id, role } = machine
      const running =
        role === 'master' && machine.power === 'unknown'
          ? reportedComponentsOn(session, id).map(({ state }) => state === 'running')
          : runningOf(machine, components)
      if (same && last.summary.leads === leads && `${last.summary.running}` === `${running}`)
        continue
      const view = shownMachineView(machine, node, machines)
      const summary = { id, role, view, leads, running }
      summaryCache.set(id, { machine, node, summary })
      changed = true
    }
    const machineIds = new Set(machines.map(({ id }) => id))
    for (const id of summaryCache.keys()) if (!machineIds.has(id)) summaryCache.delete(id)
    if (before && !changed) return before
    return new Map([...summaryCache].map(([id, { summary }]) => [id, summary]))
  })
}

function runningOf(
  { role, power, processes }: MachineState,
  components: readonly string[],
): readonly boolean[] {
  if (role !== 'master') return []
  return components.map((name) =>
    processes.some((p) => power === 'on' && p.name.endsWith(name) && p.state === 'running'),
  )
}

function sameSet(a: ReadonlySet<string>, b: ReadonlySet<string>): boolean {
  return a.size === b.size && [...a].every((item) => b.has(item))
}
