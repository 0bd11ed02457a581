import { useEffect, useMemo, useRef, useState } from 'react'
import type { Rect } from '../../base/rect'
import type { LabTimer } from '../../kinds/kind'
import { SpriteSheetEnabled } from '../../marks/sprite-icon'
import { useTimers } from '../../marks/timer-hooks'
import { usePodSamples } from '../../session/metrics'
import type { Sample } from '../../session/metrics-query'
import { type MountedParts, podsPartId } from '../cards/mounted-parts'
import { StackCell } from '../stacks/stack-cell'
import { useCells } from '../stage-context'
import type { Cell, Cells } from './cell-allocator'
import { useHasSpriteSheet } from './icon-sprite-sheet'
import { usePaced, type VisibleLocation } from './paced'
import { PodCell } from './pod-cell'
import { MOVING_PODS_MAX, WAITING } from './pod-index'
import { StillPods } from './still-pods'

const FADE_MS = 220

/** Renders the pod cells of all mounted machines and of the waiting area. */
export function PodLayer({ mounted }: { readonly mounted: MountedParts }) {
  const cells = useCells()
  const visible = useMemo(() => locationsIn(cells, mounted), [cells, mounted])
  const timers = useTimers()
  return (
    <div className="pod-layer">
      {cells.podIndex.count <= MOVING_PODS_MAX ? (
        <MovingPods cells={cells} visible={visible} timers={timers} />
      ) : (
        <ManyPods visible={visible} timers={timers} />
      )}
    </div>
  )
}

/** Renders a large number of pods without animation, updating a few machines per frame. */
function ManyPods({ visible, timers }: Omit<MovingProps, 'cells'>) {
  const locations = usePaced(visible)
  const hasSpriteSheet = useHasSpriteSheet()
  return (
    <SpriteSheetEnabled value={hasSpriteSheet}>
      {locations.map(({ location, cells, detail }) =>
        cells.grid.scale === 1 ? (
          <StillPods key={location} cells={cells} detail={detail} timers={timers} />
        ) : (
          cells.cells.map((cell) => (
            <PositionedCell key={cell.id} cell={cell} detail={detail} timers={timers} />
          ))
        ),
      )}
    </SpriteSheetEnabled>
  )
}

function locationsIn({ locations }: Cells, mounted: MountedParts): VisibleLocation[] {
  const visible: VisibleLocation[] = []
  for (const [location, cells] of locations) {
    const detail = mounted.get(podsPartId(location)) ?? (location === WAITING ? 1 : 0)
    if (detail > 0) visible.push({ location, cells, detail })
  }
  return visible
}

interface MovingProps {
  readonly cells: Cells
  readonly visible: readonly VisibleLocation[]
  readonly timers: ReadonlyMap<string, LabTimer>
}

/**
 * Renders a small number of pods with animation: a bound pod slides to its node, and a deleted pod
 * fades out.
 */
function MovingPods({ cells, visible, timers }: MovingProps) {
  const all = useMemo(() => cellsIn(visible), [visible])
  const ghosts = useGhosts(cells, all)
  const samples = usePodSamples(useMemo(() => namespacesOf(all), [all]))
  return (
    <>
      {ghosts.map(({ id, rect }) => (
        <div
          key={id}
          className="pod-ghost"
          aria-hidden
          style={{
            transform: `translate(${rect.x}px, ${rect.y}px)`,
            width: rect.width,
            height: rect.height,
          }}
        />
      ))}
      {all.map(({ cell, detail }) => (
        <PositionedCell
          key={cell.id}
          cell={cell}
          detail={detail}
          timers={timers}
          sample={samples?.get(cell.id)}
        />
      ))}
    </>
  )
}

interface VisibleCell {
  readonly cell: Cell
  readonly detail: number
}

/** Returns the namespaces of the bound pods that have their own cell. */
function namespacesOf(visible: readonly VisibleCell[]): readonly string[] {
  const pods = visible.flatMap(({ cell }) => (cell.name === undefined ? cell.pods : []))
  const bound = pods.filter(({ pod }) => pod.spec.nodeName)
  return [...new Set(bound.map(({ pod }) => pod.metadata.namespace ?? ''))].sort()
}

interface PositionedProps extends VisibleCell, Pick<MovingProps, 'timers'> {
  readonly sample?: Sample
}

function PositionedCell({ cell, detail, timers, sample }: PositionedProps) {
  if (cell.name !== undefined) return <StackCell cell={cell} detail={detail} />
  return (
    <PodCell cell={cell} detail={detail} timer={timers.get(`pod:${cell.id}`)} sample={sample} />
  )
}

/**
 * Returns all visible cells sorted by id. A stable order matters, because moving an element in the
 * DOM would restart its transitions.
 */
function cellsIn(visible: readonly VisibleLocation[]): VisibleCell[] {
  return visible
    .flatMap(({ cells: { cells }, detail }) => cells.map((cell) => ({ cell, detail })))
    .sort((a, b) => (a.cell.id < b.cell.id ? -1 : 1))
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
