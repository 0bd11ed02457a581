import { withoutMoves } from '#teaching/lessons/format/moves'
import { LessonText } from '../lessons/lesson-text'
import { onlyWaits, type PlayedStep } from '../lessons/playback/playback-state'
import { isStaging, useBegunCommands, useShownCommands } from '../lessons/presenter/commands'
import { useLoadingStatus } from '../session/moments/loading-status'
import { stepOf } from '../session/teaching/open-lesson'
import { LatestNews } from './text-box'

/** A story's sentence while its step runs, with the latest command. */
export function StoryText({ open }: { readonly open: PlayedStep }) {
  const { lesson, status, activity } = open
  const { intro, instructions, show } = stepOf(open)
  const loadingStatus = useLoadingStatus()
  const commands = useBegunCommands(useShownCommands(lesson, status.step))
  if (open.isChanged) {
    return (
      <>
        <p className="player-note">You changed the cluster. Back or Next returns to the story.</p>
        <LatestNews />
      </>
    )
  }
  const texts = [intro, instructions, status.step === 0 ? lesson.intro : []].map(withoutMoves)
  const latest = commands.findLast((command) => !isStaging(command))
  const output = latest?.output.split('\n').at(-1)
  const command = latest && `$ ${latest.text.split('\n')[0]}${output && ` → ${output}`}`
  const next = lesson.steps[status.step + 1]
  return (
    <>
      <div className="player-sentence">
        <LessonText text={texts.find((text) => text.length > 0) ?? []} />
      </div>
      {loadingStatus ? (
        <p className="player-note">{loadingStatus}</p>
      ) : (
        <p
          className="mt-0.5 line-clamp-2 break-all sm:line-clamp-1 font-mono text-xs text-muted"
          title={command}
        >
          {command}
        </p>
      )}
      {open.isPaused && activity === 'idle' && onlyWaits(next) && (
        <p className="player-note">Paused until Next</p>
      )}
      {!next && activity === 'idle' && (
        <p className="player-note">
          {show?.view === 'app'
            ? 'Your turn: press + or − on a workload.'
            : "Your turn: press a machine's power button."}
        </p>
      )}
    </>
  )
}
