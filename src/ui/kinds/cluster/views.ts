import type { Pod } from '../../../api/generated/core-v1'
import { type Derived, derive } from '../../session/derive'
import { perSession } from '../../session/per-session'
import { type Gate, gatesOf } from '../gates'
import { type ComponentName, componentOf } from '../machine/components'
import { leaseMachine } from '../machine/lease-holder'
import { isNotReadyYet, readyStatusOf } from '../machine/state'
import { endpointsByService, type ServiceEndpoint } from '../service/endpoints'

type LeaderElectedComponent = ComponentName | 'cloud-controller-manager'

/** Derived indexes over the cluster's tables, shared by many parts of the page. */
export interface ClusterViews {
  /** The status of each Node's Ready condition, or `Joining` if the Node has never been Ready. */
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
  readonly gates: Derived<ReadonlyMap<string, Gate>>
}

/** Returns the session's ClusterViews. Each view is computed lazily, when it is read. */
export const viewsOf = perSession(({ cluster, lab }): ClusterViews => {
  const { nodes, pods, leases, endpointSlices } = cluster
  const { ingresses, gateways, httpRoutes, grpcRoutes } = cluster
  return {
    nodeReady: derive([nodes], () =>
      Object.fromEntries(
        nodes
          .all()
          .map((node) => [
            node.metadata.name,
            isNotReadyYet(node) ? 'Joining' : readyStatusOf(node),
          ]),
      ),
    ),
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
    holders: derive([leases], () => ({
      'kube-controller-manager': leaseMachine(leases.get('kube-system/kube-controller-manager')),
      'kube-scheduler': leaseMachine(leases.get('kube-system/kube-scheduler')),
      'cloud-controller-manager': leaseMachine(leases.get('kube-system/cloud-controller-manager')),
    })),
    acting: derive([lab], () => {
      const acting: { [component: string]: string[] } = {}
      for (const { name, machine } of lab.get()?.leases ?? []) {
        acting[name] = [...(acting[name] ?? []), machine]
      }
      return acting
    }),
    endpoints: derive([endpointSlices], () => endpointsByService(endpointSlices.all())),
    gates: derive([ingresses, gateways, httpRoutes, grpcRoutes], () => {
      const routes = [...httpRoutes.all(), ...grpcRoutes.all()]
      const all = gatesOf({ ingresses: ingresses.all(), gateways: gateways.all(), routes })
      return new Map(all.map((gate) => [gate.path, gate]))
    }),
  }
})
