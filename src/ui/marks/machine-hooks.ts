import { useMemo } from 'react'
import type { Node } from '#engine/api/generated/core-v1'
import type { BalancerTargetState, EtcdState, MachineState } from '#engine/lab/state'
import { shownMachineView, withoutHiddenLinks } from '../kinds/cluster/symptoms'
import { reportedComponentsOn, viewsOf } from '../kinds/cluster/views'
import {
  type ComponentView,
  componentViews,
  localComponents,
  usesLeaderElection,
  withActualHealth,
} from '../kinds/machine/components'
import { machinesByName } from '../kinds/machine/lookup'
import type { MachineView } from '../kinds/machine/state'
import { usePage, useSession } from '../session/owners/contexts'
import type { Session } from '../session/owners/session'
import { type Derived, derive } from '../session/sources/derive'
import { useDerived, useLab, useObject, useValue } from '../session/sources/hooks'
import { spoilersOf, spoilersStore } from '../session/teaching/spoilers'
import { xrayStore } from '../session/view/xray-state'

export interface MachineFacts {
  readonly machine: MachineState
  readonly node?: Node
  readonly view: MachineView
}

/** Returns a machine, its Node and their combined view. Undefined if the machine doesn't exist. */
export function useMachine(id: string): MachineFacts | undefined {
  const page = usePage()
  const { lab, cluster } = useSession()
  const all = useDerived(
    () =>
      derive([lab, spoilersStore(page)], () =>
        withoutHiddenLinks(spoilersOf(page), lab.get()?.machines ?? []),
      ),
    [lab],
  )
  const node = useObject(cluster.nodes, id)
  const isInSplit = useLab((state) => state?.split?.flat().includes(id), [id])
  const spoilers = spoilersStore.use()
  return useMemo(() => {
    const machine = machinesByName(all).get(id)
    if (!machine) return undefined
    const view = shownMachineView(spoilers, machine, node, all)
    return { machine, node, view: { ...view, isInSplit } }
  }, [all, id, node, isInSplit, spoilers])
}

/**
 * Returns whether an etcd member still acts as the leader although other members have moved on to a
 * later term.
 */
export function useDeposed(member: EtcdState | undefined): boolean {
  const term = useLab(
    (state) =>
      state?.etcd.reduce((most, m) => (m.nonVoter ? most : Math.max(most, m.term)), 0) ?? 0,
    [],
  )
  return member?.role === 'leader' && !member.nonVoter && member.term < term
}

/** Returns the load balancer's health check results. Undefined while it isn't running. */
export function useApiTargets(): readonly BalancerTargetState[] | undefined {
  return useLab((state) => state?.apiTargets, [])
}

/** Returns the etcd member on a machine. Undefined if the machine has none. */
export function useEtcd(id: string): EtcdState | undefined {
  return useLab((state) => state?.etcd.find((m) => m.machine === id), [id])
}

/**
 * Returns a master's control plane components. In X-ray mode, `active` means that the component
 * acts as the leader, whether or not it holds the lease.
 */
export function useComponents(machine: MachineState): readonly ComponentView[] {
  const session = useSession()
  const xray = xrayStore.use((state) => state.on)
  const views = useMemo(() => componentSource(session, machine, xray), [session, machine, xray])
  return useValue(views)
}

/** Returns the present state of a master's control plane components. */
export function componentsOn(session: Session, machine: MachineState): readonly ComponentView[] {
  if (machine.power === 'unknown') return reportedComponentsOn(session, machine.id)
  const { components, holders, acting } = viewsOf(session)
  const leaders = { holders: holders.get(), acting: acting.get() }
  const all = componentViews(machine, components.get().get(machine.id) ?? {}, leaders)
  const lab = session.lab.get()
  return localComponents(all, session.spec.etcdMachines === 0).map((component) =>
    lab ? withActualHealth(component, machine.id, lab) : component,
  )
}

function componentSource(
  session: Session,
  machine: MachineState,
  xray: boolean,
): Derived<readonly ComponentView[]> {
  const views = viewsOf(session)
  if (machine.power === 'unknown') {
    const sources = [views.components, views.holders, views.nodeReady]
    return derive(sources, () => reportedComponentsOn(session, machine.id))
  }
  return derive([views.components, views.holders, session.lab], () => {
    const acting = views.acting.get()
    const found = componentsOn(session, machine)
    if (!xray) return found
    return found.map((component) => {
      const { name, state } = component
      const active = state !== 'down' && acting[name]?.includes(machine.id) === true
      return { ...component, active, standby: usesLeaderElection(name) && !active }
    })
  })
}
