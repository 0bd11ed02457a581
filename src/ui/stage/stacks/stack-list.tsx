import { useEffect, useRef } from 'react'
import { CloseButton } from '../../base/controls/close-button'
import { useOpenOverlay } from '../../base/controls/open-overlays'
import { lookNameOf } from '../../marks/looks'
import { usePage } from '../../session/owners/contexts'
import { openMenu, select } from '../../session/view/ui-state'
import { heightOfLines } from '../layout/sizes'
import type { Cell } from '../pods/cell-allocator'
import { podSubject } from '../pods/pod-cell'
import { PodLabel, podTitle } from '../pods/pod-label'
import { useCells } from '../stage-context'
import { countPodsByState, formatStateCounts } from './stack-counts'
import { stackRevision } from './stack-revision'
import { stacksStore } from './stack-state'

const WIDTH = 320
const MARGIN = 8
/** The list's width without its padding and scroll bar. */
const ROW_WIDTH = WIDTH - 30

/** The popover that lists the pods of the open stack, next to its cell. */
export function StackList() {
  const open = stacksStore.use((state) => state.open)
  const show = stacksStore.use((state) => state.show)
  const cells = useCells()
  const cell = open && findCell(cells.locations.values(), open.id)
  useEffect(() => {
    if (open && !cell) show(undefined)
  }, [open, cell, show])
  useEffect(() => () => show(undefined), [show])
  if (!open || !cell) return null
  return <List key={open.id} cell={cell} />
}

function findCell(locations: Iterable<{ readonly cells: readonly Cell[] }>, id: string) {
  for (const { cells } of locations) {
    const cell = cells.find((candidate) => candidate.id === id && candidate.name !== undefined)
    if (cell) return cell
  }
  return undefined
}

function List({ cell }: { readonly cell: Cell }) {
  const page = usePage()
  const frame = useRef<HTMLDivElement>(null)
  const { open, show } = stacksStore.use()
  useOpenOverlay()
  const close = () => {
    show(undefined)
    open?.opener.focus({ preventScroll: true })
  }
  useEffect(() => {
    frame.current?.querySelector('button')?.focus()
    const onPointerDown = ({ target }: PointerEvent) => {
      const layer = target instanceof Element && target.closest('[role="menu"], [role="dialog"]')
      if (!layer) show(undefined)
    }
    document.addEventListener('pointerdown', onPointerDown)
    return () => document.removeEventListener('pointerdown', onPointerDown)
  }, [show])
  const revision = stackRevision(cell)
  const stage = document.querySelector('.stage')?.getBoundingClientRect()
  if (!stage || !open) return null
  const left = Math.min(open.box.left - stage.left, stage.width - WIDTH - MARGIN)
  const below = open.box.bottom - stage.top + MARGIN
  const above = below > stage.height * 0.6
  return (
    <div
      ref={frame}
      role="dialog"
      aria-label={`Pods of ${cell.name || 'several owners'}`}
      data-testid="stack-list"
      className="absolute z-20 flex flex-col floating"
      style={{
        left: Math.max(MARGIN, left),
        width: WIDTH,
        ...(above
          ? {
              bottom: stage.bottom - open.box.top + MARGIN,
              maxHeight: open.box.top - stage.top - 2 * MARGIN,
            }
          : { top: below, maxHeight: stage.height - below - MARGIN }),
      }}
      onKeyDown={(event) => {
        if (event.key !== 'Escape') return
        event.preventDefault()
        event.stopPropagation()
        close()
      }}
    >
      <div className="flex items-center gap-2 border-b border-line px-3 py-1.5 text-sm">
        <b className="truncate">{cell.name || 'Other pods'}</b>
        {revision?.text}
        <span className="tabular-nums text-muted">×{cell.pods.length}</span>
        <span className="ml-auto truncate text-xs text-muted">
          {formatStateCounts(countPodsByState(cell))}
        </span>
        <CloseButton label="Close the list of pods" onClick={close} />
      </div>
      <ul className="grid min-h-0 gap-1 overflow-auto p-2">
        {cell.pods.map((entry) => (
          <li key={entry.key} className="h-6">
            <button
              type="button"
              className="pod-cell pod-row"
              data-look={lookNameOf(entry.view)}
              data-hue={entry.hue}
              title={podTitle(entry)}
              aria-description={`Pod ${entry.pod.metadata.name}, ${entry.view.word}`}
              onClick={() => select(page, podSubject(entry.key))}
              onContextMenu={(event) => {
                event.preventDefault()
                const { clientX: x, clientY: y, currentTarget: opener } = event
                openMenu(page, { subject: podSubject(entry.key), x, y, opener })
              }}
            >
              <PodLabel entry={entry} size="line" width={ROW_WIDTH} height={heightOfLines(1)} />
            </button>
          </li>
        ))}
      </ul>
    </div>
  )
}
