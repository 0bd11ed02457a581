import type { Node } from '../../../api/generated/core-v1'
import { formatTime } from '../../../api/machinery/time'
import { NODES } from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import { changeCause, explain, withCause } from '../../../client/decisions'
import type { EventRecorder } from '../../../client/event-recorder'
import { isNotFound, syncError } from '../../../client/result'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import { type Task, wait } from '../../../sim/task'
import { type Micros, seconds } from '../../../sim/time'
import type { Route } from '../provider/api'
import { formatProviderError, isProviderNotFound } from '../provider/client'
import type { CloudContext, CloudController } from './context'
import { isOnPremises } from './node-controller'

/** The minimum interval between two reconciliations of the routes. */
const resyncMin: Micros = seconds(10)
const syncKey = 'routes'

/** Upstream's `RouteController`. It maintains a route at the provider for each Node's pod CIDR. */
export const routeController: CloudController = (context) => {
  const routes = new RouteController(context)
  return () => routes.run()
}

class RouteController {
  readonly #context: CloudContext
  readonly #client: ApiClient
  readonly #recorder: EventRecorder
  readonly #queue: WorkQueue
  #lastSync: Micros = -resyncMin

  constructor(context: CloudContext) {
    this.#context = context
    this.#client = context.client('route-controller')
    this.#recorder = context.recorder(this.#client, 'route_controller')
    this.#queue = new WorkQueue(context.env)
    const changed = () => {
      const next = this.#lastSync + resyncMin - context.env.clock.monotonic()
      this.#queue.addAfter(syncKey, next)
    }
    context.nodes.addHandler({
      onAdd: changed,
      onUpdate: ({ spec }, old) => {
        if (spec.podCIDR !== old.spec.podCIDR) changed()
      },
      onDelete: changed,
    })
  }

  run(): void {
    startWorkers(this.#context.env, this.#queue, 1, () => this.#sync())
  }

  *#sync(): Task<SyncResult> {
    const { env, nodes, provider } = this.#context
    this.#lastSync = env.clock.monotonic()
    const listed = yield* provider.call('listRoutes', {})
    if (!listed.ok) return syncError(`error listing routes: ${formatProviderError(listed.error)}`)
    const { add, remove } = planRoutes([...nodes.values()], listed.value)
    let allSucceeded = true
    for (const { cidr } of remove) {
      const cause = explain('saw a route that belongs to no Node', env.causes.current)
      const deleted = yield* withCause(env.causes, cause, provider.call('deleteRoute', { cidr }))
      if (!deleted.ok && !isProviderNotFound(deleted.error)) allSucceeded = false
    }
    // Create the routes concurrently, because each call to the provider is slow.
    const puts = add.flatMap((route) => {
      const node = nodes.get(route.target)
      return node ? [env.spawn(this.#createRoute(node, route))] : []
    })
    for (const put of puts) allSucceeded = (yield* wait(put)) && allSucceeded
    // Clear NetworkUnavailable on Nodes whose route exists: a create call can succeed even though
    // its response was lost.
    const missing = new Set(add.map(({ target }) => target))
    for (const node of [...nodes.values()]) {
      if (missing.has(node.metadata.name) || !isNetworkUnavailable(node)) continue
      allSucceeded = (yield* this.#updateNetworkCondition(node, true)) && allSucceeded
    }
    return allSucceeded ? synced : syncError('not all routes could be created or deleted')
  }

  *#createRoute(node: Node, route: Route): Task<boolean> {
    const { name, uid } = node.metadata
    const startedAt = this.#context.env.clock.monotonic()
    const { causes } = this.#context.env
    const assigned = changeCause<Node>(causes, node, ({ spec }) => spec.podCIDR === undefined)
    causes.decide({ saw: 'saw a pod CIDR without a route' }, assigned)
    const put = yield* this.#context.provider.call('putRoute', route)
    if (!put.ok) {
      const took = `${(this.#context.env.clock.monotonic() - startedAt) / seconds(1)}s`
      const what = `Could not create route ${uid} ${route.cidr} for node ${name} after ${took}`
      const message = `${what}: ${formatProviderError(put.error)}`
      this.#recorder.event(node, 'Warning', 'FailedToCreateRoute', message)
    }
    return (yield* this.#updateNetworkCondition(node, put.ok)) && put.ok
  }

  /**
   * Sets the Node's NetworkUnavailable condition. While it is true, the node lifecycle controller
   * taints the Node so that no pods are scheduled there.
   */
  *#updateNetworkCondition(node: Node, hasRoute: boolean): Task<boolean> {
    const { name } = node.metadata
    const status = hasRoute ? 'False' : 'True'
    const old = node.status?.conditions?.find(({ type }) => type === 'NetworkUnavailable')
    if (old?.status === status) return true
    const now = formatTime(this.#context.env.clock.wall())
    const condition = {
      type: 'NetworkUnavailable',
      status,
      reason: hasRoute ? 'RouteCreated' : 'NoRouteCreated',
      message: `RouteController ${hasRoute ? 'created a route' : 'failed to create a route'}`,
      lastTransitionTime: now,
      lastHeartbeatTime: now,
    }
    const body = { status: { conditions: [condition] } }
    const where = { name, subresource: 'status' }
    const patched = yield* this.#client.patch(NODES, where, 'strategic-merge', body)
    return patched.ok || isNotFound(patched.error)
  }
}

const isNetworkUnavailable = ({ status }: Node): boolean =>
  status?.conditions?.some((c) => c.type === 'NetworkUnavailable' && c.status === 'True') ?? false

/** Computes the routes to create, and the stale routes to delete because no Node has their CIDR. */
export function planRoutes(
  nodes: readonly Node[],
  existing: readonly Route[],
): { readonly add: readonly Route[]; readonly remove: readonly Route[] } {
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
