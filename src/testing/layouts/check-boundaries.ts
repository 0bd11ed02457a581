// Checks the frames of namespaces, and the cluster's edge with its edge ports.

import { contains, inflate, type Point, type Rect } from '../../ui/base/rect'
import { edgePortRect } from '../../ui/stage/layout/edge'
import { balancerKey, VISITORS } from '../../ui/stage/layout/service-row'
import { trafficWire, type WireEnd } from '../../ui/stage/layout/traffic-wires'
import { entranceWire } from '../../ui/stage/layout/wires'
import { HEADING_HEIGHT } from '../../ui/stage/namespaces/heading-items'
import { rowWire } from '../../ui/stage/rows/row-wire'
import { forwardPath } from '../../ui/stage/wires/forward-path'
import { covers, isInside, TOLERANCE } from './geometry'
import type { Box, Picture } from './picture'

/** Reads the namespace from a box's id. Undefined for what has none. */
function namespaceOf({ type, id, pods }: Box): string | undefined {
  if (type === 'machine' || type === 'label' || id.startsWith(balancerKey(''))) return undefined
  if (id.startsWith('/')) return id.split('/').at(-3)
  return /([\w-]+)\/[\w-]+$/.exec(pods?.[0]?.owner ?? id)?.[1]
}

export function* checkFrames({ layout, boxes, namespaces }: Picture): Iterable<string> {
  if (!layout.rows) return
  const frames = [...layout.rows.frames]
  for (const name of layout.rows.firstMax === 0 ? namespaces : [])
    if (!layout.rows.frames.has(name)) yield `${name} has no frame`
  for (const [index, [name, frame]] of frames.entries())
    for (const [other, rect] of frames.slice(index + 1))
      if (covers(frame, rect)) yield `the frames of ${name} and ${other} overlap`
  for (const box of boxes.filter(({ type }) => type !== 'machine')) {
    const own = namespaceOf(box)
    const ownFrame = layout.rows.frames.get(own ?? '')
    if (namespaces.includes(own ?? '') && !(ownFrame && isInside(box.rect, ownFrame)))
      yield `${box.id} is outside its frame`
    for (const [name, frame] of frames) {
      if (name !== own && covers(box.rect, frame)) yield `${box.id} lies in ${name}`
      if (covers(box.rect, { ...frame, height: HEADING_HEIGHT }))
        yield `${box.id} covers the heading of ${name}`
    }
  }
}

/** Whether a card lies on the edge, and so is an edge port by itself. */
const isEdgePort = ({ scene, layout }: Picture, id: string): boolean =>
  scene.balancers.includes(id) || (!!layout.rows && id.startsWith(balancerKey('')))

function belongsOutside({ scene }: Picture, id: string): boolean {
  if (id === VISITORS) return !!scene.areVisitorsOutside
  return scene.clients.includes(id) || id === 'provider' || id.startsWith(balancerKey(''))
}

export function* checkEdge(picture: Picture): Iterable<string> {
  const { layout, scene, boxes } = picture
  const you = layout.machines.get(scene.clients[0] ?? '')
  const host = layout.machines.get(scene.terminalHost ?? '')
  if (you && scene.terminalHost) yield 'You has a card, although the terminal runs on a node'
  if (host && layout.terminalHost !== scene.terminalHost) yield "You isn't on its machine"
  if (you && layout.edge && covers(you, layout.control)) yield 'You is in the control plane'
  if (!layout.edge) return
  for (const { type, id, rect } of boxes) {
    if (type === 'label' || isEdgePort(picture, id)) continue
    if (belongsOutside(picture, id)) {
      if (covers(rect, layout.edge)) yield `${id} isn't outside the edge`
    } else if (!isInside(rect, layout.edge)) yield `${id} isn't inside the edge`
  }
}

/** Returns the points at which a line of horizontal and vertical segments crosses a rectangle's outline. */
function crossingsOf(points: readonly Point[], edge: Rect): readonly Point[] {
  const clamp = (value: number, min: number, size: number) =>
    Math.min(min + size, Math.max(min, value))
  return points.slice(1).flatMap((b, index) => {
    const a = points[index]!
    const outside = [a, b].filter(({ x, y }) => !contains(edge, x, y))
    return outside.length === 1
      ? {
          x: clamp(outside[0]!.x, edge.x, edge.width),
          y: clamp(outside[0]!.y, edge.y, edge.height),
        }
      : []
  })
}

/** Returns every wire that the stage could draw in a picture, with the card at which it begins. */
function* wiresOf({ layout, scene, boxes }: Picture): Iterable<[string, string, readonly Point[]]> {
  const cardOf = (id: string) => layout.machines.get(id)
  const pods = boxes.flatMap(({ id, rect, pods }) => {
    const node = pods?.[0]?.location ?? ''
    const machine = cardOf(node)
    return machine ? { id, rect, machine, node } : []
  })
  const machines = scene.workers.flatMap((id) => {
    const rect = cardOf(id)
    return rect ? { id, rect, machine: rect } : []
  })
  const cards = [...layout.trafficCards].map(([id, rect]) => ({ id, rect }))
  const route = (from: WireEnd, to: WireEnd) =>
    layout.rows
      ? rowWire(layout, from, to)
      : trafficWire(layout, [from, to], { index: 0, count: 3 }).points
  for (const from of cards)
    for (const to of [...cards, ...pods.slice(0, 3), ...machines])
      if (from !== to) yield [from.id, to.id, route(from, to)]
  const [client = '', balancer] = [scene.clients[0], scene.balancers[0]]
  yield [client, balancer ?? client, layout.clientWire]
  for (const id of layout.apiEndpoint ? (scene.workerMasters ?? scene.masters) : []) {
    const master = cardOf(id)
    if (master) yield [client, id, entranceWire(layout, layout.apiEndpoint!, master)]
  }
  const master = (scene.workerMasters ?? scene.masters)[0]
  for (const { id, rect, node } of layout.apiEndpoint ? pods : [])
    yield [client, id, forwardPath(layout, { master, node, pod: rect })]
}

export function* checkEdgePorts(picture: Picture): Iterable<string> {
  const { layout, scene, boxes } = picture
  if (!layout.edge) return
  const edgePorts = new Map<string, Rect>()
  const onEdge = boxes.find(
    ({ id }) => id.startsWith(balancerKey('')) && isEdgePort(picture, id),
  )?.rect
  for (const { id, rect } of boxes.filter(({ id }) => belongsOutside(picture, id))) {
    if (id === 'provider') continue
    const card = scene.clients.includes(id) ? layout.apiEndpoint : onEdge
    const edgePort = card ?? edgePortRect(layout, rect, 'node port 30080 on any worker')
    for (const box of boxes)
      if (edgePort !== box.rect && covers(edgePort, box.rect))
        yield `the door of ${id} covers ${box.id}`
    edgePorts.set(id, inflate(edgePort, TOLERANCE))
  }
  if (layout.apiEndpoint) edgePorts.set('', inflate(layout.apiEndpoint, TOLERANCE))
  for (const [from, to, points] of wiresOf(picture))
    for (const { x, y } of crossingsOf(points, layout.edge))
      if (!contains(edgePorts.get(from), x, y) && !contains(edgePorts.get(to), x, y))
        yield `the wire from ${from} to ${to} crosses the edge beside a door`
}
