import { useCallback, useMemo, useRef, useState } from 'react'
import { controllerOf } from '../../../api/object'
import { PODS } from '../../../api/resources'
import type { Rect } from '../../base/rect'
import { useGap } from '../../kinds/cluster/visibility'
import { isFiltering, useFilter } from '../../session/filter-state'
import { useValue } from '../../session/hooks'
import { pathOfReference } from '../../session/object-path'
import { type Session, useSession } from '../../session/session'
import type { Subject } from '../../session/ui-state'
import { useView } from '../../session/view-settings'
import { ColumnHeads } from '../surface/column-heads'
import { type IsNear, useIsNear } from '../surface/culling'
import { pageScale } from '../surface/page-scale'
import type { PaintedStage } from '../surface/painted-stage'
import { PlainMinimap } from '../surface/plain-minimap'
import { Surface, SurfaceFrame } from '../surface/surface'
import { type FrameSize, type SurfaceGeometry, subjectId } from '../surface/surface-geometry'
import { tagRect } from '../surface/wire'
import { useZoomLevel } from '../surface/zoom-level'
import { TileOverview } from '../tiles/tile-overview'
import { useExpanded } from './expanded'
import { type OwnerTree, olderId } from './owner-trees'
import { IncrementalOwnershipLayout, type OwnershipLayout } from './ownership-layout'
import { OwnershipSummary, ownershipTiles } from './ownership-tiles'
import { ownershipTrees } from './ownership-views'
import { Tree } from './tree'

/**
 * The ownership arrangement: workloads on the left, their ReplicaSets and Jobs in the middle, and
 * their pods on the right.
 */
export default function OwnershipStage() {
  return (
    <SurfaceFrame label="Stage: ownership">
      {(frameSize) => <Ownership frameSize={frameSize} />}
    </SurfaceFrame>
  )
}

/**
 * With at most this many ownership trees, the stage is zoomed in as far as leaves `COMFORT_WIDTH`
 * stage pixels visible.
 */
const FEW = 3
const COMFORT_WIDTH = 820

function Ownership({ frameSize }: { readonly frameSize: FrameSize }) {
  const session = useSession()
  const trees = useTrees()
  const [incremental] = useState(() => new IncrementalOwnershipLayout())
  const scale = pageScale(trees.length <= FEW ? COMFORT_WIDTH : undefined, frameSize)
  const layout = useMemo(
    () => incremental.layOut(trees, frameSize.width / scale),
    [incremental, trees, frameSize.width, scale],
  )
  const geometry = useMemo(() => {
    const { width, height } = layout
    let rects: ReadonlyMap<string, Rect> | undefined
    return { width, height, scale, rects: () => (rects ??= rectsOf(layout)) }
  }, [layout, scale])
  const isOverview = useZoomLevel() === 'overview'
  const tiles = useMemo(() => (isOverview ? ownershipTiles(trees) : []), [isOverview, trees])
  const painted = useRef<PaintedStage>(null)
  const first = trees.find((tree) => tree.root.subject)?.root.subject
  const expandTo = useCallback(
    (subject: Subject) => expandStackOf(session, trees, subject),
    [session, trees],
  )
  return (
    <Surface
      arrangement="ownership"
      frameSize={frameSize}
      geometry={geometry}
      home={first ? subjectId(first) : ''}
      scrolls
      painted={painted}
      minimap={isOverview ? undefined : <PlainMinimap geometry={geometry} />}
      overlay={
        <>
          <ColumnHeads
            heads={columnHeads(trees).map((head, index) => ({
              ...head,
              rect: layout.columns[index]!,
            }))}
          />
          {trees.length === 0 && <EmptyState />}
          <TileOverview
            ref={painted}
            frameSize={frameSize}
            tiles={tiles}
            summary={<OwnershipSummary trees={trees} />}
          />
        </>
      }
      expandTo={expandTo}
    >
      {!isOverview && <Trees layout={layout} geometry={geometry} />}
    </Surface>
  )
}

function useTrees(): readonly OwnerTree[] {
  const session = useSession()
  const showSystem = useView(({ showSystem }) => showSystem)
  const filter = useFilter()
  const toggled = useExpanded((state) => state.toggled)
  const source = useMemo(
    () => ownershipTrees(session, { showSystem, filter, toggled }),
    [session, showSystem, filter, toggled],
  )
  return useValue(source)
}

/**
 * Expands the stack that contains a pod, so that the pod can be revealed. Returns whether a stack
 * was expanded.
 */
function expandStackOf(
  session: Session,
  trees: readonly OwnerTree[],
  { kind, key }: Subject,
): boolean {
  const pod = kind === 'pod' ? session.cluster.pods.get(key) : undefined
  const owner = pod && controllerOf(pod)
  if (!owner) return false
  const id = pathOfReference({ ...owner, namespace: pod.metadata.namespace })
  const groups = trees.flatMap(({ branches }) => branches.map(({ group }) => group))
  const stacked = groups.some((group) => group.id === id && group.stacks.length > 0)
  if (stacked) useExpanded.getState().toggle(id)
  return stacked
}

interface TreesProps {
  readonly layout: OwnershipLayout
  readonly geometry: SurfaceGeometry
}

/** A tree taller than this renders only the pods near the viewport. */
const CULLING_MIN_HEIGHT = 1600

function Trees({ layout, geometry }: TreesProps) {
  const isNear = useIsNear(geometry)
  return layout.blocks.map(({ tree, top, layout: treeLayout }) => {
    if (!isNear({ x: 0, y: top, width: layout.width, height: treeLayout.height })) return null
    const isNearInTree = treeLayout.height > CULLING_MIN_HEIGHT ? shifted(isNear, top) : undefined
    return (
      <div key={tree.id} className="tree" style={{ top, width: layout.width }}>
        <Tree tree={tree} layout={treeLayout} isNear={isNearInTree} />
      </div>
    )
  })
}

function shifted(isNear: IsNear, top: number): IsNear {
  return (rect) => isNear({ ...rect, y: rect.y + top })
}

function rectsOf({ blocks }: OwnershipLayout): Map<string, Rect> {
  const rects = new Map<string, Rect>()
  for (const { tree, top, layout } of blocks) {
    const put = (id: string, rect: Rect | undefined) => {
      if (rect) rects.set(id, { ...rect, y: rect.y + top })
    }
    for (const card of [tree.root, ...tree.branches.map((branch) => branch.card)]) {
      const rect = card && layout.cards.get(card.id)
      // Arrow key navigation uses the card's first line, where its wires attach.
      if (card?.subject && rect) put(subjectId(card.subject), { ...rect, height: 44 })
    }
    put(`button:${olderId(tree.id)}`, layout.older)
    for (const [service, rect] of layout.services) put(`service:${service}`, rect)
    for (const { group } of tree.branches) {
      for (const { state } of group.stacks) {
        put(`button:${group.id}|${state}`, layout.cells.get(`${group.id}|${state}`))
      }
      put(`button:${group.id}|toggle`, layout.cells.get(`${group.id}|toggle`))
    }
    for (const [key, rect] of layout.pods) put(`pod:${key}`, rect)
    for (const { key, tag } of layout.edges) put(`wire:owner:${key}`, tagRect(tag))
  }
  return rects
}

interface ColumnTitle {
  readonly title: string
  readonly subtitle: string
}

/** With a custom resource on the stage, the middle column can have objects of any kind. */
function columnHeads(trees: readonly OwnerTree[]): readonly ColumnTitle[] {
  if (!trees.some(({ branches }) => branches.some(({ isLeaf }) => isLeaf !== undefined))) {
    return COLUMN_HEADS
  }
  return COLUMN_HEADS.with(1, { title: 'Dependents', subtitle: 'what it owns' })
}

const COLUMN_HEADS: readonly ColumnTitle[] = [
  { title: 'Workload', subtitle: 'what you want' },
  { title: 'ReplicaSet, Job', subtitle: 'keeps the count' },
  { title: 'Pods', subtitle: 'what runs' },
]

function EmptyState() {
  const filtering = useFilter(isFiltering)
  const gap = useGap(PODS)
  return (
    <p className="mx-auto mt-16 w-fit max-w-md rounded-2xl border border-line bg-surface px-4 py-2 text-center text-sm text-muted">
      {filtering
        ? 'No matches. Remove a filter above.'
        : gap
          ? `No visible workloads. ${gap}`
          : 'No workloads yet. Apply a Deployment to see its ReplicaSets and pods here.'}
    </p>
  )
}
