import './close-up.css'
import { useState } from 'react'
import type { CloseUp } from '#engine/lab/lessons/stage-direction'
import { jsonEqual } from '#engine/std/json-equal'
import { OPENED_COMPONENTS } from '../../session/view/direction-state'
import { CloseUpFrame } from './frame'

interface Props {
  readonly open: CloseUp
  /** The close-up that is kept for a comparison. It can be `open` itself. */
  readonly beside: CloseUp | undefined
}

/** The strip of the stage with one close-up, or two side by side. If it is narrow, a button switches between them. */
export default function CloseUpBand({ open, beside }: Props) {
  const { kind } = open
  const [turnedFrom, setTurnedFrom] = useState<CloseUp>()
  const isPair = beside !== undefined && !jsonEqual(beside, open)
  const isTurned = turnedFrom === open
  const turn = isPair ? () => setTurnedFrom(isTurned ? undefined : open) : undefined
  return (
    <div
      className="close-up-band"
      data-side={kind in OPENED_COMPONENTS || kind === 'cloud' ? 'above' : 'below'}
    >
      {isPair && <CloseUpFrame closeUp={beside} place="beside" isBehind={!isTurned} turn={turn} />}
      <CloseUpFrame closeUp={open} place="open" isBehind={isPair && isTurned} turn={turn} />
    </div>
  )
}
