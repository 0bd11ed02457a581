// Turns a scene into React Flow's nodes and edges.

import '../planes/planes.css'
import { Handle, type Node, type NodeProps, Position } from '@xyflow/react'
import { memo, type ReactNode } from 'react'
import { overlaps, type Rect } from '../../base/rect'
import { CallHandle } from '../calls/call-handle'
import { VisitorsCard } from '../requests/visitors-card'
import type { Flow } from '../surface/surface'
import type { StageEdge } from '../surface/surface-geometry'
import type { MapScene } from './app-geometry'
import { VISITORS } from './app-map'
import { AppWire, linkText, type WireEdge } from './app-wire'
import { CompactCard } from './compact/compact-card'
import { Fence, PolicySign } from './fence'
import { GroupCard } from './group-card'
import type { Group } from './groups'
import { releaseFrames } from './layout/bands'
import { nestsOf } from './layout/nests'
import { TITLED_SIGN_HEIGHT } from './layout/place-cards'
import { ReleaseFrame } from './release-frame'
import { SmallCard } from './small-card'
import { WorkloadCard } from './workload-card'

/** With more cards than this, only those in the viewport are mounted. */
const MOUNTED_CARDS_MAX = 60
/** With more cards of collapsed namespaces or apps than this, opening one scrolls to its objects below them. */
const GROUPS_IN_VIEW_MAX = 20

/** React Flow draws an edge only between handles, although the layout routes the wires. */
const HANDLES = [
  { type: 'source', position: Position.Right, x: 0, y: 0 },
  { type: 'target', position: Position.Left, x: 0, y: 0 },
] satisfies Node['handles']

const HANDLE_ELEMENTS = HANDLES.map(({ type, position }) => (
  <Handle key={type} type={type} position={position} isConnectable={false} className="invisible" />
))

// These are memoized, so that a card that only moves doesn't render again.
const Workload = memo(WorkloadCard)
const Small = memo(SmallCard)
const Compact = memo(CompactCard)

function CardNode({ data }: NodeProps<Node<{ content: ReactNode }>>) {
  return (
    <>
      {data.content}
      {HANDLE_ELEMENTS}
    </>
  )
}

const nodeTypes = { card: CardNode }
const edgeTypes = { wire: AppWire }

/** Passes the size as already measured, so that React Flow needn't wait for the browser's layout. */
function nodeAt(id: string, { x, y, ...size }: Rect, content: ReactNode): Node {
  return {
    id,
    position: { x, y },
    ...size,
    measured: size,
    handles: HANDLES,
    type: 'card',
    data: { content },
  }
}

function releaseNodes({ map, layout }: Pick<MapScene, 'map' | 'layout'>): Node[] {
  // The compact layout may scatter a Helm release's cards, so its outline is drawn only if it overlaps no other card.
  const isExclusive = ([id, rect]: readonly [string, Rect]) =>
    [...map.objects.values()].every(
      (card) =>
        card.release === map.objects.get(id)!.release ||
        !overlaps(layout.cards.get(card.id)!, rect),
    )
  const frames = [...releaseFrames(layout, map.cards)]
  return (map.isCompact ? frames.filter(isExclusive) : frames).map(([id, rect]) => {
    const { release, node, namespace } = map.objects.get(id)!
    const frame = <ReleaseFrame key={release} release={node.release!} within={namespace} />
    return { ...nodeAt(`release ${release}`, rect, frame), zIndex: -3 }
  })
}

export function appFlow(
  { map, slots, layout }: MapScene,
  wires: ReadonlyMap<string, StageEdge>,
  { groups, framed }: { readonly groups: readonly Group[]; readonly framed: readonly string[] },
): Flow {
  const fenceLinks = map.links.filter(({ type }) => type === 'fence')
  const signs = fenceLinks.filter((link) => layout.signs.includes(link))
  const fences = [...layout.fences].map(([id, rect]): Node => {
    const links = fenceLinks.filter(({ to }) => to === id)
    const link = links.find(({ edge }) => !edge?.isDraft) ?? links[0]!
    const inbound = map.links.filter(({ to }) => to === id)
    const hasText = layout.hasFenceTexts && !signs.includes(link)
    return {
      ...nodeAt(`fence ${id}`, rect, <Fence link={link} hasText={hasText} inbound={inbound} />),
      zIndex: -1,
    }
  })
  const nests = nestsOf(layout, map.links)
  const outlines = [...nests].map(([id, rect]) => ({
    ...nodeAt(`nest ${id}`, rect, <div className="cluster-shape" />),
    zIndex: -2,
  }))
  const contentOf = (id: string) => {
    const card = map.objects.get(id)
    const sign = signs.find(({ from }) => from === id)
    if (id === VISITORS) return <VisitorsCard hasSlider />
    if (!card)
      return (
        <GroupCard
          reveals={groups.length > GROUPS_IN_VIEW_MAX}
          group={groups.find((group) => group.id === id)!}
        />
      )
    if (sign)
      return (
        <PolicySign link={sign} hasTitle={slots.cards.get(id)!.height === TITLED_SIGN_HEIGHT} />
      )
    const Card = card.podShare === undefined ? Small : map.isCompact ? Compact : Workload
    return (
      <>
        <Card card={card} slot={slots.cards.get(id)!} />
        {card.node.isStandIn && <CallHandle node={card.node} />}
      </>
    )
  }
  const hasFrames = [...map.objects.keys()].some((id) => !framed.includes(id))
  const cards = [...layout.cards].map(([id, rect]) => ({
    ...nodeAt(id, rect, contentOf(id)),
    className: hasFrames && framed.includes(id) ? 'app-focused' : undefined,
  }))
  const edges = map.links.flatMap((link): WireEdge[] => {
    const { id, from: source, to: target } = link
    if (link.type === 'owner' && nests.has(source)) return []
    const wire = wires.get(id)
    const data = wire && { link, wire, noteAt: layout.wires.get(id)?.noteAt }
    return data ? [{ id, source, target, type: 'wire', ariaLabel: linkText(link), data }] : []
  })
  const onlyRenderVisibleElements = cards.length > MOUNTED_CARDS_MAX
  return {
    nodes: [...releaseNodes({ map, layout }), ...outlines, ...fences, ...cards],
    edges,
    nodeTypes,
    edgeTypes,
    onlyRenderVisibleElements,
  }
}
