import { ArrowUpRight } from 'lucide-react'
import { useEffect } from 'react'
import { CLICKER } from '../base/input/clicker'
import { bindKeys, shortcutHandler } from '../commands/keys'
import { ExamplePanel } from '../lessons/example/example-panel'
import type { LessonPlayback } from '../lessons/playback/lesson-playback'
import type { PlayedStep } from '../lessons/playback/playback-state'
import { usePage } from '../session/owners/contexts'
import { ArrangedStage } from '../stage/arranged-stage'
import { PlayerStage } from './player-stage'

interface Props {
  readonly open: PlayedStep
  readonly playback: LessonPlayback
  /** The fragment that plays the same example in the main page. */
  readonly hash: string
}

/** An example's panel beside the stage, or below it in a narrow frame. */
export default function ExamplePlayer({ open, playback, hash }: Props) {
  const page = usePage()
  useEffect(() => {
    return bindKeys(page, {
      [CLICKER.back.binding]: shortcutHandler(page, playback.back),
      [CLICKER.next.binding]: shortcutHandler(page, playback.next),
    })
  }, [playback])
  const exit = (
    <a className="flex items-center gap-1 py-1" href={`./${hash}`} target="_blank" rel="noreferrer">
      Open in Kubarium <ArrowUpRight size={13} aria-hidden />
    </a>
  )
  return (
    <div className="player-example">
      <h1 className="sr-only">Example</h1>
      <div>
        <ExamplePanel open={open} playback={playback} exit={exit} endLabel="Play again" />
      </div>
      <PlayerStage>
        <ArrangedStage />
      </PlayerStage>
    </div>
  )
}
