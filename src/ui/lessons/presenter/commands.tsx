import { useEffect, useRef } from 'react'
import { solutionMoves } from '../../../lessons/format/moves'
import { shellStore } from '../../commands/shell/shell-state'
import { usePage } from '../../session/owners/contexts'
import { type OpenLesson, stepOf } from '../../session/teaching/open-lesson'
import { scriptQueueStore } from '../script-queue'
import { ScriptTranscript } from '../script-transcript'

/** Output that is this many times as tall as its box needs the terminal. */
const OVERFLOW_FACTOR_MAX = 1.7

/**
 * The solution's commands with their output. The terminal would take half of the stage's width, so it
 * opens only if the commands have finished with much more output than the slide can show. An open
 * terminal has the output instead.
 */
export function Commands({ open }: { readonly open: OpenLesson }) {
  const page = usePage()
  const box = useRef<HTMLElement>(null)
  const scripts = solutionMoves(stepOf(open)).filter((move) => move.type === 'script')
  const isInTerminal = shellStore.use((state) => state.isOpen)
  const hasFinished = scriptQueueStore.use(
    ({ moves, finished }) => moves.length === 0 && finished.length > 0,
  )
  useEffect(() => {
    const { scrollHeight = 0, clientHeight = 0 } = box.current ?? {}
    const { current, tabs, showWithoutFocus } = shellStore(page.shown).getState()
    const isTooLong = scrollHeight > clientHeight * OVERFLOW_FACTOR_MAX
    if (hasFinished && isTooLong && tabs.length > 0) showWithoutFocus(current)
  }, [hasFinished])
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: long output must be scrollable by keyboard
    <section ref={box} className="slide-commands" aria-label="Commands" tabIndex={0}>
      {scripts.map((script) => (
        <ScriptTranscript key={script.line} script={script} hasOutput={!isInTerminal} />
      ))}
    </section>
  )
}
