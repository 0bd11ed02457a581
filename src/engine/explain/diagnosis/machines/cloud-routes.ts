// Whether the cloud routes to a node's pods, and whether the route controller will repair that.

import type { Verdict } from '../../../lab/diagnosis/diagnosis'
import type { RouteBlock } from '../../../lab/diagnosis/machine-causes'
import type { DiagnosisContext } from '../context'
import { machineSource, stuck, waiting } from '../verdict'
import { controlPlaneOf } from './control-plane'
import { outlookOf } from './processes'

const manager = 'cloud-controller-manager'

export function unroutedNodes({ machinery }: DiagnosisContext): readonly string[] {
  if (!machinery?.state.provider) return []
  return machinery.state.machines.map(({ id }) => id).filter((id) => machinery.lacksRoute(id))
}

/** Undefined unless a Node needs a route at the provider, and has none. */
export function cloudRouteVerdict(context: DiagnosisContext, machine: string): Verdict | undefined {
  if (!context.machinery?.lacksRoute(machine) || !context.node(machine)) return undefined
  const block = context.once(routeBlockOf)
  const source = machineSource(machine)
  return block
    ? stuck({ type: 'noRoute', machine, block }, source)
    : { ...waiting({ type: 'noRoute', machine }, 'controller'), source }
}

/** Undefined if the route controller works, or soon will. */
function routeBlockOf(context: DiagnosisContext): RouteBlock | undefined {
  const { provider, leases = [] } = context.machinery?.state ?? {}
  if (provider?.api === 'failing') return 'apiFailing'
  const { store, masters } = controlPlaneOf(context)
  const hosts = masters.filter((id) => outlookOf(context, id, manager) !== 'down')
  if (store?.state === 'stuck' || hosts.length === 0) return 'noManager'
  const leader = leases.find(({ name, machine }) => name === manager && hosts.includes(machine))
  if (leader?.disabled?.includes('node-route-controller')) return 'switchedOff'
  const isCutOff = (id: string) =>
    context.machine(id)?.power === 'on' && !context.machinery?.reachesProvider(id)
  return (leader ? [leader.machine] : hosts).every(isCutOff) ? 'cutOff' : undefined
}
