import { perSession } from '../../session/owners/stores'
import { derive } from '../../session/sources/derive'
import { machinesByName } from './lookup'

/** The names of the Nodes that have no machine, as after a worker's removal. */
export const orphanNodesOf = perSession(({ lab, cluster }) =>
  derive([lab, cluster.nodes], (): readonly string[] => {
    const state = lab.get()
    if (!state || state.isInferred) return []
    const machines = machinesByName(state.machines)
    return cluster.nodes.all().flatMap(({ metadata: { name } }) => (machines.has(name) ? [] : name))
  }),
)
