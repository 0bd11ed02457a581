import { Layers2 } from 'lucide-react'
import { shortPodName } from '../../kinds/pod/names'
import { cubeOf, podToneClass, STATE_LOOKS } from '../../marks/looks'
import { Cube } from '../../marks/pod-cube'
import type { Cell } from '../pods/cell-allocator'
import { Detail } from '../pods/detail'
import { linesFit, measureLines, neededScale } from '../pods/detail-size'
import { isOld } from '../pods/pod-status'
import type { StateCount } from './stack-counts'
import { StackLabel } from './stack-label'
import { stackRevision } from './stack-revision'

interface Props {
  readonly cell: Cell
  readonly counts: readonly StateCount[]
  /** The largest factor by which the stack's text may shrink to fit its cell at the current zoom. */
  readonly maxFactor: number
}

/**
 * The content of a stack at the detail zoom level. Lists every pod by name if the names fit.
 * Otherwise shows a tall cell's squares, or the count per state.
 */
export function StackDetail({ cell, counts, maxFactor }: Props) {
  const { pods, rect, name = '' } = cell
  const revision = stackRevision(cell)
  const head = `${revision ? `${revision.text} ` : ''}${name === '' ? 'Other' : name} ×${pods.length}`
  const names = pods.map(({ pod }) => shortPodName(pod))
  const { columns, rows } = tableOf(names, rect)
  const namesFit = linesFit(maxFactor, rect, [head, ...rows])
  if (!namesFit && cell.squares) return <StackLabel cell={cell} counts={counts} />
  const lines = [
    head,
    ...(namesFit ? rows : counts.map(({ state }) => `00 ${STATE_LOOKS[state].word}`)),
  ]
  return (
    <Detail maxFactor={maxFactor} available={rect} lines={lines}>
      <span className="detail-title">
        <Layers2 size={14} aria-hidden className="shrink-0" />
        {revision?.text}
        <b>{name === '' ? 'Other' : name}</b> ×{pods.length}
      </span>
      {namesFit ? (
        <span
          className="stack-names"
          style={{ gridTemplateColumns: `repeat(${columns}, max-content)` }}
        >
          {pods.map((entry, index) => (
            <span key={entry.key} className={`detail-line ${podToneClass(entry.view.state)}`}>
              <Cube look={cubeOf(entry.view, isOld(entry))} size={13} />
              {names[index]}
            </span>
          ))}
        </span>
      ) : (
        counts.map(({ state, count }) => (
          <span key={state} className="detail-line">
            <Cube look={cubeOf({ state })} size={13} />
            {count} {STATE_LOOKS[state].word}
          </span>
        ))
      )}
    </Detail>
  )
}

interface Table {
  readonly columns: number
  /** One sample line per row, used for measuring. Includes space for the icons. */
  readonly rows: readonly string[]
}

/** Chooses the number of columns in which the pod names can be drawn largest. */
function tableOf(names: readonly string[], available: Cell['rect']): Table {
  const widths = names.map((name) => measureLines([name]).width)
  const widest = names[widths.indexOf(Math.max(...widths))]
  let best: Table = { columns: 0, rows: [] }
  let bestFactor = Number.POSITIVE_INFINITY
  for (let columns = 1; columns <= names.length; columns += 1) {
    const row = Array(columns).fill(widest).join('  00  ')
    const rows = Math.ceil(names.length / columns)
    const needed = neededScale(available, measureLines([row], 1 + rows))
    if (needed >= bestFactor) break
    bestFactor = needed
    best = { columns, rows: Array(rows).fill(row) }
  }
  return best
}
