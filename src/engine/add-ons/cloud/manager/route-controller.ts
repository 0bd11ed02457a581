import type { Node } from '../../../api/generated/core-v1'
import { findCondition } from '../../../api/machinery/conditions'
import { NODES } from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import { routeDeletionKey } from '../../../client/causes'
import { changeCause, explain, laterCause, withCause } from '../../../client/decisions'
import type { EventRecorder } from '../../../client/event-recorder'
import { type EventCause, unknownCause } from '../../../sim/causes'
import { type Task, wait } from '../../../sim/task'
import { type Micros, seconds } from '../../../sim/time'
import { groupBy } from '../../../std/group-by'
import type { CloudRoute } from '../provider/api'
import { formatProviderError } from '../provider/client'
import type { CloudContext, CloudController } from './context'
import { isOnPremises, networkConditionPatch } from './node-controller'

/** The default of --route-reconciliation-period. */
const syncPeriod: Micros = seconds(10)

/**
 * Upstream's `RouteController`. It maintains a route at the provider for each Node's pod CIDR. No
 * watch reports the provider's routes, so it polls them, and the next period retries what has failed.
 */
export const routeController: CloudController = (context) => {
  const routes = new RouteController(context)
  return () => void context.env.spawn(routes.run())
}

class RouteController {
  readonly #context: CloudContext
  readonly #client: ApiClient
  readonly #recorder: EventRecorder
  /** The cause of the latest deletion of a Node, which leaves its route behind. */
  #nodeDeletion: EventCause = unknownCause

  constructor(context: CloudContext) {
    this.#context = context
    this.#client = context.client('route-controller')
    this.#recorder = context.recorder(this.#client, 'route_controller')
    context.nodes.addHandler({
      onDelete: () => {
        this.#nodeDeletion = context.env.causes.current
      },
    })
  }

  *run(): Task<void> {
    const { causes, clock } = this.#context.env
    for (;;) {
      causes.current = unknownCause
      const period = clock.sleep(syncPeriod, 'cloud.routes')
      yield* this.#sync()
      yield* wait(period)
    }
  }

  *#sync(): Task<void> {
    const { env, nodes, provider } = this.#context
    const listed = yield* provider.call('listRoutes', {})
    if (!listed.ok) {
      const error = `error listing routes: ${formatProviderError(listed.error)}`
      env.note(
        'program.output',
        `E route_controller.go:198] Couldn't reconcile node routes: ${error}`,
      )
      return
    }
    const { add, remove } = planRoutes([...nodes.values()], listed.value)
    for (const { cidr } of remove) {
      const cause = explain('saw a route that belongs to no Node', this.#nodeDeletion)
      yield* withCause(env.causes, cause, provider.call('deleteRoute', { cidr }))
    }
    // Create the routes concurrently, because each call to the provider is slow.
    const creations = [...groupBy(add, ({ target }) => target)].flatMap(([name, routes]) => {
      const node = nodes.get(name)
      return node ? [env.spawn(this.#createRoutes(node, routes))] : []
    })
    for (const creation of creations) yield* wait(creation)
    // A route can exist although the response to its creation, or the Node's update, was lost.
    const routed = new Set(listed.value.map(({ target }) => target))
    for (const { target } of [...add, ...remove]) routed.delete(target)
    for (const name of routed) yield* this.#updateNetworkCondition(name, true)
  }

  /** Creates a Node's missing routes, of which a dual-stack Node can have two. */
  *#createRoutes(node: Node, routes: readonly CloudRoute[]): Task<void> {
    const { name, uid } = node.metadata
    const { causes, clock } = this.#context.env
    const assigned = changeCause<Node>(causes, node, ({ spec }) => spec.podCIDR === undefined)
    const deleted = causes.find(routeDeletionKey(name))
    causes.decide({ saw: 'saw a pod CIDR without a route' }, laterCause(assigned, deleted))
    let hasRoutes = true
    for (const route of routes) {
      const startedAt = clock.monotonic()
      const put = yield* this.#context.provider.call('putRoute', route)
      if (put.ok) continue
      hasRoutes = false
      const took = `${(clock.monotonic() - startedAt) / seconds(1)}s`
      const what = `Could not create route ${uid} ${route.cidr} for node ${name} after ${took}`
      const message = `${what}: ${formatProviderError(put.error)}`
      this.#recorder.event(node, 'Warning', 'FailedToCreateRoute', message)
    }
    yield* this.#updateNetworkCondition(name, hasRoutes)
  }

  /**
   * Sets the Node's NetworkUnavailable condition. While it is true, the node lifecycle controller
   * taints the Node so that no pods are scheduled there.
   */
  *#updateNetworkCondition(name: string, hasRoute: boolean): Task<void> {
    const node = this.#context.nodes.get(name)
    const status = hasRoute ? 'False' : 'True'
    const reason = hasRoute ? 'RouteCreated' : 'NoRouteCreated'
    const known = node && findCondition(node, 'NetworkUnavailable')
    if (!node || (known?.status === status && known.reason === reason)) return
    const message = `RouteController ${hasRoute ? 'created a route' : 'failed to create a route'}`
    const body = networkConditionPatch(this.#context.env, hasRoute, message)
    yield* this.#client.patch(NODES, { name, subresource: 'status' }, 'strategic-merge', body)
  }
}

/** Computes the routes to create, and the stale routes to delete because no Node has their CIDR. */
export function planRoutes(
  nodes: readonly Node[],
  existing: readonly CloudRoute[],
): { readonly add: readonly CloudRoute[]; readonly remove: readonly CloudRoute[] } {
  const targets = new Map(existing.map(({ cidr, target }) => [cidr, target]))
  const desired = new Map<string, string>()
  for (const node of nodes) {
    if (isOnPremises(node)) continue
    const { metadata, spec } = node
    for (const cidr of spec.podCIDRs ?? []) desired.set(cidr, metadata.name)
  }
  const add = [...desired].flatMap(([cidr, target]) =>
    targets.get(cidr) === target ? [] : [{ cidr, target }],
  )
  return { add, remove: existing.filter(({ cidr }) => !desired.has(cidr)) }
}
