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

const VOTES_WIDTH = 140

/** Draws a network split: the dividing line, each side's etcd votes, and the button that heals it. */
export function SplitLine() {
  const session = useSession()
  const { layout, model } = useStageContext()
  const split = useSplit()
  const votes = useLab((state) => {
    return state && splitVotes(state)
  }, [])
  const placed = useMemo(() => split && layOutSplit(layout, model, split), [layout, model, split])
  if (!split || !placed) return null
  const { parts, anchor, leftRow } = placed
  const start = Math.min(
    ...model.masters.map((id) => layout.machines.get(id)!.x),
    anchor.x - VOTES_WIDTH,
  )
  const [left, right] = model.masters.length > 0 ? (votes ?? []) : []
  const barStyle = {
    left: start,
    top: anchor.y,
    width: layout.width - MARGIN - start,
    '--line-at': `${anchor.x - start}px`,
    '--magnification': layout.magnification,
  } as CSSProperties
  return (
    <>
      <svg className="placed" width={layout.width} height={layout.height} aria-hidden>
        <path className="split-line" d={parts.map(roundedPath).join('')} data-testid="split-line" />
      </svg>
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
