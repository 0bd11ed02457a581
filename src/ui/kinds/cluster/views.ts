import type { Node, Pod } from '#engine/api/generated/core-v1'
import { lacksPodNetwork } from '#engine/api/machinery/conditions'
import { type EntryPoint, entryPointsOf } from '#engine/lab/entrances/entry-points'
import { supports } from '../../session/capabilities'
import type { Session } from '../../session/owners/session'
import { perSession } from '../../session/owners/stores'
import { type Derived, derive } from '../../session/sources/derive'
import { type ComponentName, type ComponentView, componentOf } from '../machine/components'
import { leaseMachine, nodeOfHost } from '../machine/lease-holder'
import { reportedComponents } from '../machine/reported-components'
import { isNotReadyYet, readyStatusOf } from '../machine/state'
import { NODE_HIDDEN } from '../pod/state'
import { endpointsByService, type ServiceEndpoint } from '../service/endpoints'

type LeaderElectedComponent = ComponentName | 'cloud-controller-manager'

/** Derived indexes over the cluster's tables, shared by many parts of the page. */
export interface ClusterViews {
  /**
   * The status of each Node's Ready condition, or `Joining` if the Node has never been Ready. If no
   * Node is visible, it has `NODE_HIDDEN` for each node that a pod names.
   */
  readonly nodeReady: Derived<{ readonly [node: string]: string }>
  readonly podsByNode: Derived<ReadonlyMap<string, readonly Pod[]>>
  readonly components: Derived<ReadonlyMap<string, { readonly [name in ComponentName]?: Pod }>>
  /** The machine that holds each component's leader lease, according to the API. */
  readonly holders: Derived<{ readonly [name in LeaderElectedComponent]?: string }>
  /**
   * The machines on which each component actually acts as the leader, according to the lab state.
   */
  readonly acting: Derived<{ readonly [component: string]: readonly string[] }>
  readonly endpoints: Derived<ReadonlyMap<string, readonly ServiceEndpoint[]>>
  /** The Ingresses and Gateways, keyed by API path. */
  readonly entryPoints: Derived<ReadonlyMap<string, EntryPoint>>
}

function readinessOf(node: Node): string {
  if (lacksPodNetwork(node)) return 'NoNetwork'
  return isNotReadyYet(node) ? 'Joining' : readyStatusOf(node)
}

function readinessOfNodes(session: Session): ClusterViews['nodeReady'] {
  const { nodes, pods } = session.cluster
  const reported = derive([nodes], () =>
    Object.fromEntries(nodes.all().map((node) => [node.metadata.name, readinessOf(node)])),
  )
  if (supports(session, 'xray')) return reported
  return derive([reported, pods], () => {
    if (nodes.all().length > 0) return reported.get()
    const names = pods.all().flatMap(({ spec }) => spec?.nodeName ?? [])
    return Object.fromEntries(names.map((name) => [name, NODE_HIDDEN]))
  })
}

/** Returns the session's ClusterViews. Each view is computed lazily, when it is read. */
export const viewsOf = perSession((session): ClusterViews => {
  const { cluster, lab } = session
  const { nodes, pods, leases, endpointSlices } = cluster
  const { ingresses, gateways, httpRoutes, grpcRoutes } = cluster
  const holderOf = (component: LeaderElectedComponent) => {
    const host = leaseMachine(leases.get(`kube-system/${component}`))
    return host === undefined || nodes.get(host) ? host : nodeOfHost(host, nodes.all())
  }
  return {
    nodeReady: readinessOfNodes(session),
    podsByNode: derive([pods], () => {
      const byNode = new Map<string, Pod[]>()
      for (const pod of pods.all()) {
        const node = pod.spec?.nodeName
        if (!node) continue
        const list = byNode.get(node)
        if (list) list.push(pod)
        else byNode.set(node, [pod])
      }
      return byNode
    }),
    components: derive([pods], () => {
      const byNode = new Map<string, { [name in ComponentName]?: Pod }>()
      for (const pod of pods.all()) {
        const component = componentOf(pod)
        const node = pod.spec?.nodeName
        if (!component || !node) continue
        const found = byNode.get(node)
        if (found) found[component] = pod
        else byNode.set(node, { [component]: pod })
      }
      return byNode
    }),
    holders: derive([leases, nodes], () => ({
      'kube-controller-manager': holderOf('kube-controller-manager'),
      'kube-scheduler': holderOf('kube-scheduler'),
      'cloud-controller-manager': holderOf('cloud-controller-manager'),
    })),
    acting: derive([lab], () => {
      const acting: { [component: string]: string[] } = {}
      for (const { name, machine } of lab.get()?.leases ?? []) {
        acting[name] = [...(acting[name] ?? []), machine]
      }
      return acting
    }),
    endpoints: derive([endpointSlices], () => endpointsByService(endpointSlices.all())),
    entryPoints: derive([ingresses, gateways, httpRoutes, grpcRoutes], () => {
      const routes = [...httpRoutes.all(), ...grpcRoutes.all()]
      const all = entryPointsOf({ ingresses: ingresses.all(), gateways: gateways.all(), routes })
      return new Map(all.map((entryPoint) => [entryPoint.path, entryPoint]))
    }),
  }
})

/** Returns the components on a real cluster's master, from `components`, `holders` and `nodeReady`. */
export function reportedComponentsOn(session: Session, id: string): readonly ComponentView[] {
  const { components, holders, nodeReady } = viewsOf(session)
  return reportedComponents(id, {
    pods: components.get().get(id) ?? {},
    holders: holders.get(),
    nodeReady: nodeReady.get()[id],
  })
}
