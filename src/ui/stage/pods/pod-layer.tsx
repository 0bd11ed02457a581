import { useEffect, useMemo, useRef, useState, useSyncExternalStore } from 'react'
import type { Rect } from '../../base/rect'
import { useTimers } from '../../marks/timer-hooks'
import { usePodSamples } from '../../session/objects/metrics'
import type { MountedParts } from '../cards/mounted-parts'
import { useShowsRates } from '../requests/pod-rate'
import { StackCell } from '../stacks/stack-cell'
import { useCells, useStageContext } from '../stage-context'
import { placedAt } from '../surface/placement'
import type { Cell, Cells } from './cell-allocator'
import { PodCell } from './pod-cell'
import { MOVING_PODS_MAX, WAITING } from './pod-index'
import { useTravel } from './use-travel'

const FADE_MS = 220

interface VisibleCell {
  readonly cell: Cell
  /** The factor by which the cell's content may shrink at the current zoom. */
  readonly detail: number
}

const NO_CELLS: readonly VisibleCell[] = []

/**
 * Renders the pod cells of all mounted machines and of the waiting area. Up to `MOVING_PODS_MAX` pods,
 * a bound pod slides to its node, a deleted pod fades out, and cells show their usage.
 */
export function PodLayer({ mounted }: { readonly mounted: MountedParts }) {
  const cells = useCells()
  const visible = useMemo(() => visibleCells(cells, mounted), [cells, mounted])
  const isAnimated = cells.podIndex.count <= MOVING_PODS_MAX
  const animated = isAnimated ? visible : NO_CELLS
  const ghosts = useGhosts(cells, animated)
  const samples = usePodSamples(useMemo(() => namespacesOf(animated), [animated]))
  const timers = useTimers()
  const layer = useTravel(animated)
  const showsRate = useShowsRates()
  const namesOwner = useNamedOwners()
  return (
    <div ref={layer} className="placed pod-layer" data-animated={isAnimated}>
      {ghosts.map(({ id, rect }) => (
        <div key={id} className="placed pod-ghost" aria-hidden style={placedAt(rect)} />
      ))}
      {visible.map(({ cell, detail }) =>
        cell.name === undefined ? (
          <PodCell
            // A StatefulSet's new pod has the old one's name, and must not slide from its place.
            key={`${cell.id} ${cell.pods[0]!.pod.metadata.uid}`}
            cell={cell}
            detail={detail}
            timer={timers.get(`pod:${cell.id}`)}
            sample={samples?.get(cell.id)}
            isOwnerKnown={namesOwner(cell)}
            showsRate={showsRate}
          />
        ) : (
          <StackCell key={cell.id} cell={cell} detail={detail} isOwnerKnown={namesOwner(cell)} />
        ),
      )}
    </div>
  )
}

/** Returns a test for whether a cell's workload is evident: the cell is in the workload's row, or there is only one. */
function useNamedOwners(): (cell: Cell) => boolean {
  const { views, layout } = useStageContext()
  const only = useSyncExternalStore(views.chains.subscribe, () => {
    const [first, second] = views.chains.get().filter(({ root }) => root.progress)
    return second ? undefined : first?.root.key
  })
  return ({ pods: [pod], rect }) => (layout.rows ? rect.y > layout.workersTop : pod!.owner === only)
}

/**
 * Returns the cells of the mounted machines, sorted by id. A stable order matters, because moving an
 * element in the DOM would restart its transitions.
 */
function visibleCells({ locations }: Cells, mounted: MountedParts): readonly VisibleCell[] {
  return [...locations]
    .flatMap(([location, { cells }]) => {
      const detail = location === WAITING ? 1 : mounted.get(location)
      return detail === undefined ? [] : cells.map((cell) => ({ cell, detail }))
    })
    .sort((a, b) => (a.cell.id < b.cell.id ? -1 : 1))
}

/** Returns the namespaces of the bound pods that have their own cell. */
function namespacesOf(visible: readonly VisibleCell[]): readonly string[] {
  const pods = visible.flatMap(({ cell }) => (cell.name === undefined ? cell.pods : []))
  const bound = pods.filter(({ pod }) => pod.spec.nodeName)
  return [...new Set(bound.map(({ pod }) => pod.metadata.namespace ?? ''))].sort()
}

/** The fading outline that a deleted pod leaves behind. */
interface Ghost {
  readonly id: number
  readonly rect: Rect
}

function useGhosts(cells: Cells, visible: readonly VisibleCell[]): readonly Ghost[] {
  const [ghosts, setGhosts] = useState<readonly Ghost[]>([])
  const before = useRef(visible)
  const next = useRef(0)
  useEffect(() => {
    const deleted = before.current.filter(
      ({ cell: { name, pods } }) => name === undefined && !cells.podIndex.pod(pods[0]!.key),
    )
    before.current = visible
    if (deleted.length === 0) return
    const added = deleted.map(({ cell: { rect } }) => {
      next.current += 1
      return { id: next.current, rect }
    })
    setGhosts((old) => [...old, ...added])
    setTimeout(() => setGhosts((old) => old.filter((ghost) => !added.includes(ghost))), FADE_MS)
  }, [cells, visible])
  return ghosts
}
