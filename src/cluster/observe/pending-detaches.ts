import type { DetachWait } from '../../api/storage/attachments'
import type { ControllerManagerProcess } from '../../control-plane/controllers/controller-manager'
import type { ClusterSpec } from '../../lab/spec'
import type { Simulation } from '../../sim/simulation'
import { masterNames } from '../addresses'

/** Reads the attach/detach controller's waits for the page's countdowns, without affecting the run. */
export function pendingDetaches(sim: Simulation, spec: ClusterSpec): readonly DetachWait[] {
  return masterNames(spec).flatMap((machine) => {
    const process = sim.machine(machine)?.process('kube-controller-manager')
    if (process?.status !== 'running') return []
    return (process.program as ControllerManagerProcess).inspectors?.detachWaits?.() ?? []
  })
}
