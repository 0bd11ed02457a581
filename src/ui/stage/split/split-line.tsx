import './split.css'
import { type CSSProperties, useMemo } from 'react'
import { Button } from '../../base/controls/button'
import { healNetwork } from '../../commands/machines/network-split'
import { type SideVotes, splitText, splitVotes } from '../../kinds/machine/split'
import { useSession } from '../../session/owners/contexts'
import { useLab } from '../../session/sources/hooks'
import { roundedPath } from '../layout/polyline'
import { MARGIN } from '../layout/sizes'
import { useStageContext } from '../stage-context'
import { layOutSplit } from './split-layout'
import { useSplit } from './use-split'

/** Draws a network split: the dividing line, each side's etcd votes, and the button that heals it. */
export function SplitLine() {
  const session = useSession()
  const { layout, model } = useStageContext()
  const split = useSplit()
  const votes = useLab((state) => {
    return state && splitVotes(state)
  }, [])
  const machines = useLab((state) => state?.machines.map(({ id }) => id), [])
  const placed = useMemo(() => split && layOutSplit(layout, model, split), [layout, model, split])
  if (!split || !placed) return null
  const { parts, anchor, leftRow } = placed
  // A removed worker keeps its card until its Node is deleted, but is on no side.
  const isRemoved = (id: string) => model.workers.includes(id) && !machines?.includes(id)
  const tags = placed.tags.filter(({ id }) => !isRemoved(id))
  const [left, right] = model.masters.length > 0 ? (votes ?? []) : []
  const barStyle = {
    left: MARGIN,
    top: anchor.y,
    width: layout.width - 2 * MARGIN,
    '--line-at': `${anchor.x - MARGIN}px`,
    '--magnification': layout.magnification,
  } as CSSProperties
  return (
    <>
      <svg className="split-layer" width={layout.width} height={layout.height} aria-hidden>
        <path className="split-line" d={parts.map(roundedPath).join('')} data-testid="split-line" />
      </svg>
      {tags.map(({ id, rect, text }) => (
        <span key={id} className="split-tag" style={{ left: rect.x + rect.width / 2, top: rect.y }}>
          <span className="sr-only">{id}: </span>
          {text}
        </span>
      ))}
      {leftRow && (
        <div
          className="split-above"
          style={{ left: leftRow.x, top: leftRow.y, width: leftRow.width }}
        >
          <Votes side="Left" votes={left} />
        </div>
      )}
      <section
        className="split-bar"
        style={barStyle}
        aria-label={`Network split: ${splitText(split)}`}
      >
        {!leftRow && <Votes side="Left" votes={left} />}
        <Button
          className="split-heal nopan"
          aria-label="Heal the network"
          onClick={() => void healNetwork(session)}
        >
          Heal
        </Button>
        <Votes side="Right" votes={right} />
      </section>
    </>
  )
}

function Votes({ side, votes }: { readonly side: string; readonly votes: SideVotes | undefined }) {
  return (
    <p className="split-votes" data-testid="split-votes" data-can-write={votes?.canWrite}>
      {votes && <span className="sr-only">{side} side: </span>}
      {votes?.text}
    </p>
  )
}
