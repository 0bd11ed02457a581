import type { Node } from '#engine/api/generated/core-v1'
import type { MachineState } from '#engine/lab/state'
import { shownMachineView } from '../../kinds/cluster/symptoms'
import { viewsOf } from '../../kinds/cluster/views'
import type { ComponentView } from '../../kinds/machine/components'
import type { MachineView } from '../../kinds/machine/state'
import { componentsOn } from '../../marks/machine-hooks'
import type { Session } from '../../session/owners/session'
import { type Derived, derive } from '../../session/sources/derive'
import { shareStructure } from '../../session/sources/structural-sharing'
import { spoilersStore } from '../../session/teaching/spoilers'

/** The state of a machine that the overview displays. */
export interface MachineSummary {
  readonly id: string
  readonly role: MachineState['role']
  readonly view: MachineView
  /** True if the machine's etcd member is the leader. */
  readonly leads: boolean
  /** The control plane components, starting with the API server. Empty except on a master. */
  readonly components: readonly ComponentView[]
}

const NO_COMPONENTS: readonly ComponentView[] = []

/** Derives the summary of every machine. An unchanged machine keeps the same summary object. */
export function machineSummaries(session: Session): Derived<ReadonlyMap<string, MachineSummary>> {
  const { lab, cluster } = session
  const views = viewsOf(session)
  interface CacheEntry {
    readonly machine: MachineState
    readonly node: Node | undefined
    readonly summary: MachineSummary
  }
  const summaryCache = new Map<string, CacheEntry>()
  let leaders: ReadonlySet<string> = new Set()
  const spoilers = spoilersStore(session.page)
  let spoilersVersion = spoilers.version
  return derive([lab, cluster.nodes, spoilers, views.components, views.holders], (before) => {
    if (spoilers.version !== spoilersVersion) summaryCache.clear()
    spoilersVersion = spoilers.version
    const state = lab.get()
    const machines = state?.machines ?? []
    const leading = new Set(state?.etcd.filter((m) => m.role === 'leader').map((m) => m.machine))
    let changed = summaryCache.size !== machines.length || !sameSet(leading, leaders)
    leaders = leading
    for (const machine of machines) {
      const node = cluster.nodes.get(machine.id)
      const last = summaryCache.get(machine.id)
      const leads = leading.has(machine.id)
      const same = last?.machine === machine && last.node === node && machine.links.length === 0
      const { id, role } = machine
      const previous = last?.summary.components
      const components =
        role === 'master' ? shareStructure(previous, componentsOn(session, machine)) : NO_COMPONENTS
      if (same && last.summary.leads === leads && previous === components) continue
      const view = shownMachineView(spoilers.getState(), machine, node, machines)
      const summary = { id, role, view, leads, components }
      summaryCache.set(id, { machine, node, summary })
      changed = true
    }
    const machineIds = new Set(machines.map(({ id }) => id))
    for (const id of summaryCache.keys()) if (!machineIds.has(id)) summaryCache.delete(id)
    if (before && !changed) return before
    return new Map([...summaryCache].map(([id, { summary }]) => [id, summary]))
  })
}

function sameSet(a: ReadonlySet<string>, b: ReadonlySet<string>): boolean {
  return a.size === b.size && [...a].every((item) => b.has(item))
}
