// Routes `exec`, `attach`, `logs -f` and `port-forward`. Each passes an API server, and then the
// kubelet of the pod's node.

import type { Point, Rect } from '../../base/rect'
import { centre } from '../../base/rect'
import { heartbeatPath } from '../layout/heartbeat-path'
import { SPACING } from '../layout/sizes'
import type { StageLayout } from '../layout/stage-layout'

export interface ForwardEnds {
  /** The master whose API server the wire passes. Undefined if the stage shows no master. */
  readonly master: string | undefined
  readonly node: string
  readonly pod: Rect
}

/** The distance from a card's left side, or from a pod's top, to the wire. */
const INSET = 3

/** Routes the wire of an exec or port-forward along the left side of the cards, past the API server and the kubelet. */
export function forwardPath(
  layout: StageLayout,
  { master = '', node, pod }: ForwardEnds,
): readonly Point[] {
  const { machines, apiEndpoint, workersTop, density } = layout
  const [server, worker] = [machines.get(master), machines.get(node)!]
  const host = machines.get(layout.terminalHost ?? '')
  const points = [...layout.clientWire]
  const start = apiEndpoint ? centre(apiEndpoint) : host && { x: host.x + INSET, y: host.y }
  if (start) points.push(start)
  /** Continues up or down to `y`, and then across to `x`. */
  const turn = (y: number, x: number) => points.push({ x: points.at(-1)?.x ?? x, y }, { x, y })
  const enter = (card: Rect) => {
    const [rail, ...rest] =
      card.y < workersTop ? [] : heartbeatPath(layout, card).slice(1).reverse()
    if (rail) turn(rail.y, rail.x)
    points.push(...rest)
    turn(card.y - INSET, card.x + INSET)
  }

  const upper = [...machines.values()].filter(
    ({ y }) => y >= layout.entranceBottom && y < workersTop,
  )
  if (server) enter(server)
  else if (start && upper[0]) turn(upper[0].y - INSET, gapNear(start.x, upper))
  if (server && server.y < workersTop && server !== worker) {
    const below = upper.filter(({ y }) => y > server.y)
    turn(server.y + server.height + INSET, gapNear(server.x + INSET, below))
  } else if (server && server !== worker) {
    // On a master that runs workloads, pods lie below the API server, so the wire leaves through the card's top.
    turn(server.y + SPACING[density].head + SPACING[density].componentRow / 2, server.x + INSET)
    const [top, ...rest] = heartbeatPath(layout, server)
    turn(server.y - INSET, top!.x)
    points.push(...rest)
  }
  if (server !== worker) enter(worker)
  turn(pod.y - INSET + 1, centre(pod).x)
  return [...points, { x: centre(pod).x, y: pod.y }]
}

/** Returns the x coordinate nearest to `x` at which a wire can run down between some cards. */
function gapNear(x: number, cards: readonly Rect[]): number {
  const sides = cards.flatMap((card) => [card.x - INSET, card.x + card.width + INSET])
  const free = [x, ...sides].filter((at) =>
    cards.every((card) => at < card.x || at > card.x + card.width),
  )
  return free.sort((a, b) => Math.abs(a - x) - Math.abs(b - x))[0]!
}

/** Returns the master nearest to the API endpoint's card. The page doesn't know which one the load balancer chose. */
export function nearestMaster(
  { machines, apiEndpoint }: StageLayout,
  masters: readonly string[],
): string | undefined {
  const offsetOf = (id: string) => {
    const card = machines.get(id)
    return card && apiEndpoint ? Math.abs(centre(card).x - centre(apiEndpoint).x) : 0
  }
  const topOf = (id: string) => machines.get(id)?.y ?? 0
  return masters.toSorted((a, b) => topOf(a) - topOf(b) || offsetOf(a) - offsetOf(b))[0]
}
