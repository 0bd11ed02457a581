import { groupBy } from '#engine/std/group-by'
import type { Rect } from '../../base/rect'
import { relationSubject } from '../../kinds/graph/relation-subject'
import type { GraphSource } from '../../kinds/graph/source'
import type { Hues } from '../../kinds/workloads/hues'
import type { ClusterTables } from '../../session/objects/cluster-store'
import type { Subject } from '../../session/subject'
import { sameSubject } from '../../session/subject'
import { HEADING_HEIGHT, headingRects } from '../namespaces/heading-items'
import { type StageEdge, type SurfaceGeometry, subjectId } from '../surface/surface-geometry'
import { type AppLink, type DrawnMap, type ObjectCard, VISITORS } from './app-map'
import { itemRects } from './compact/card-items'
import type { Group } from './groups'
import type { AppLayout, Placement } from './layout/map'
import { HEADER_HEIGHT, layOutRows } from './layout/pod-rows'
import { routeLinks } from './route-links'

/** About where the button of a folded namespace is in its heading. */
const TOGGLE = { x: 110, width: 80 }

export interface MapScene {
  readonly map: DrawnMap
  /** The card positions with each workload at its full reserved height, before it shrinks to fit its pods. */
  readonly slots: Placement
  /** The layout in the current animation frame. */
  readonly layout: AppLayout
  readonly hues: Hues
  readonly scale: number
}

/** Returns the wires of a scene, each in the hue of the app that it leads to. */
export function stageEdges({ map, layout, hues }: MapScene): ReadonlyMap<string, StageEdge> {
  const routes = groupBy(
    map.links.filter(({ edge }) => edge?.relation === 'routes'),
    ({ from }) => from,
  )
  const hueOf = ({ target: { id, role, namespace, name } }: AppLink): number => {
    if (role === 'service') return hues.services[`${namespace}/${name}`] ?? 0
    if (role === 'workload') return hues.workloads[`${namespace}/${name}`] ?? 0
    const [only = 0, ...others] = new Set(
      routes
        .get(id)
        ?.filter(({ target }) => target.role !== 'entry')
        .map(hueOf),
    )
    return others.length > 0 ? 0 : only
  }
  const subjectsOf = (link: AppLink) =>
    [link.source, link.target, map.objects.get(link.from)?.node, map.objects.get(link.to)?.node]
      .flatMap((node) => node?.subject ?? [])
      .concat(relationSubject(link))
  const edges = new Map<string, StageEdge>()
  for (const link of map.links) {
    const wire = layout.wires.get(link.id)
    if (!wire) continue
    const end = wire.points.at(-1)!
    const fence = layout.fences.get(link.to)
    const deniedAt =
      fence && end.x < fence.x + fence.width / 4 ? { x: fence.x, y: end.y } : undefined
    const crowded = map.isCompact ? { ends: subjectsOf(link) } : undefined
    edges.set(link.id, { id: link.id, ...wire, hue: hueOf(link), deniedAt, crowded })
  }
  return edges
}

export function appGeometry(
  scene: MapScene,
  edges: ReadonlyMap<string, StageEdge>,
  {
    rows,
    workloadOfPod,
    cluster,
    groups,
  }: GraphSource & { readonly cluster: ClusterTables; readonly groups: readonly Group[] },
): SurfaceGeometry {
  const { map, slots, layout, scale } = scene
  const rects = () => {
    const found = new Map<string, Rect>()
    for (const [id, card] of layout.cards) {
      const object = map.objects.get(id)
      if (!object && id !== VISITORS) found.set(`button:${id}`, card)
      if (!object) continue
      if (object.folded && object.podShare !== undefined) {
        for (const [item, rect] of itemRects(object, rows.get()[id] ?? [], card)) {
          found.set(item, { ...rect, x: card.x + rect.x, y: card.y + rect.y })
        }
        continue
      }
      const { items } = layOutRows(rows.get()[id] ?? [], slots.cards.get(id)!)
      // The arrow keys treat a workload as its header, so that Down enters its rows.
      found.set(
        subjectId(object.node.subject),
        items.length > 0 ? { ...card, height: HEADER_HEIGHT } : card,
      )
      for (const item of items) {
        const rect = { ...item.rect, x: card.x + item.rect.x, y: card.y + item.rect.y }
        if (item.type === 'pod') found.set(`pod:${item.key}`, rect)
        if (item.type === 'owner') found.set(subjectId(item.owner.subject), rect)
      }
    }
    for (const [name, frame] of layout.frames) {
      for (const [id, rect] of headingRects(cluster, name, frame)) found.set(id, rect)
      const group = groups.find(({ namespace, isFrame }) => isFrame && namespace === name)
      const toggle = { ...TOGGLE, x: frame.x + TOGGLE.x, y: frame.y, height: HEADING_HEIGHT }
      if (group) found.set(`button:${group.id}`, toggle)
    }
    return found
  }
  /** Returns the whole card of a workload, or of one of its ReplicaSets or Jobs, which have no row. */
  const compactCardOf = (subject: Subject) => {
    const shows = ({ id, node }: ObjectCard) =>
      [node, ...(rows.get()[id] ?? []).flatMap(({ owner }) => owner ?? [])].some((one) =>
        sameSubject(one.subject, subject),
      )
    return layout.cards.get([...map.objects.values()].find(shows)?.id ?? '')
  }
  return {
    width: layout.width,
    height: layout.height,
    scale,
    rects,
    rectOf: (subject) =>
      (map.isCompact ? compactCardOf(subject) : undefined) ??
      rects().get(subjectId(subject)) ??
      layout.cards.get((subject.kind === 'pod' && workloadOfPod(subject.key)) || subject.key),
    edges: () => edges,
    edgesOf: routeLinks(
      map.links.filter(({ id }) => edges.has(id)),
      workloadOfPod,
    ),
  }
}
