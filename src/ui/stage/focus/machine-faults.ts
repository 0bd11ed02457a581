// Finds the unhealthy machines, which a reduced layout must not collapse. It also works while the diagnosis is hidden.
import { entryOf, machineId } from '#engine/lab/diagnosis/diagnosis'
import { actsAsWorker } from '#engine/lab/machine-roles'
import type { MachineState } from '#engine/lab/state'
import { viewsOf } from '../../kinds/cluster/views'
import { nodeComponentStatus } from '../../kinds/machine/components'
import { isEtcdSteady } from '../../kinds/machine/etcd'
import { componentsOn } from '../../marks/machine-hooks'
import { perSession } from '../../session/owners/stores'
import { derive } from '../../session/sources/derive'
import { hidesMachineFaults, spoilersOf, spoilersStore } from '../../session/teaching/spoilers'
import { WORKER_COMPONENTS } from '../layout/component-slots'
import type { Faults } from './focus-input'

/** Derives each unhealthy machine's stopped components. While a challenge hides faults, it lists all machines. */
export const faultsOf = perSession((session) => {
  const { lab, cluster } = session
  const { nodeReady, components } = viewsOf(session)
  const statusesOn = (machine: MachineState) => {
    const control = machine.role === 'master' ? componentsOn(session, machine) : []
    const names = actsAsWorker(machine) ? WORKER_COMPONENTS : []
    return [...control, ...names.map((name) => ({ name, ...nodeComponentStatus(machine, name) }))]
  }
  return derive<Faults>([lab, cluster.nodes, components, spoilersStore(session.page)], () => {
    const { machines = [], etcd = [], split, diagnosis } = lab.get() ?? {}
    if (hidesMachineFaults(spoilersOf(session.page)))
      return Object.fromEntries(machines.map(({ id }) => [id, []]))
    const unsteady = isEtcdSteady(lab.get()) ? [] : etcd.map(({ machine }) => machine)
    const entries = machines.flatMap((machine) => {
      const { id, role, power, links, processes } = machine
      const statuses = power === 'on' ? statusesOn(machine) : []
      const isNode = role === 'master' || role === 'worker'
      // Both ends list a faulty link, so a worker counts as faulty only if its links to most machines are.
      const hasBadLinks =
        role === 'master' || role === 'etcd' ? links.length > 0 : links.length > machines.length / 2
      const isHealthy =
        power === 'on' &&
        entryOf(diagnosis, machineId(id))?.state !== 'stuck' &&
        !hasBadLinks &&
        !machine.diskLatencyMicros &&
        !unsteady.includes(id) &&
        !split?.flat().includes(id) &&
        !cluster.nodes.get(id)?.spec?.unschedulable &&
        (!isNode || nodeReady.get()[id] === 'True') &&
        (isNode ? statuses : processes).every(({ state }) => state === 'running')
      const stopped = statuses.filter(({ state }) => state === 'down').map(({ name }) => name)
      return isHealthy ? [] : [[id, stopped] as const]
    })
    return Object.fromEntries(entries)
  })
})
