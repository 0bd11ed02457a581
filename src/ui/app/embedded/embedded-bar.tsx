import { ExternalLink, Pause, Play } from 'lucide-react'
import { IconButton } from '../../base/icon-button'
import { clockText } from '../../base/time'
import { togglePause } from '../../clock/speed'
import { NoticeLine } from '../../commands/notice-line'
import { clockModeOf } from '../../session/clock-mode'
import { useValue } from '../../session/hooks'
import { useSession } from '../../session/session'
import { useEmbedded } from './embedded-run'

/**
 * The bar below an embedded stage: the clock, the link's note, notices and a link to the full page.
 */
export default function EmbeddedBar() {
  const session = useSession()
  const lab = useValue(session.lab)
  const note = useEmbedded((state) => state.note)
  const isPaused = clockModeOf(lab) === 'paused'
  return (
    <footer
      className="flex shrink-0 items-center gap-3 border-t border-line bg-surface px-2 py-1 text-sm"
      data-testid="embedded"
    >
      <IconButton
        icon={isPaused ? Play : Pause}
        label={isPaused ? 'Run' : 'Pause'}
        keys="Space"
        pressed={isPaused}
        onClick={() => togglePause(session)}
      />
      <time className="font-mono font-semibold tabular-nums" title="Virtual time">
        {clockText(lab?.time ?? 0, 0)}
      </time>
      <p className="min-w-0 flex-1 truncate" title={note}>
        {note}
      </p>
      <NoticeLine />
      <a
        className="btn shrink-0"
        href={`${location.pathname}${location.hash}`}
        target="_blank"
        rel="noreferrer"
      >
        <ExternalLink size={14} aria-hidden /> Open in Kubarium
      </a>
    </footer>
  )
}
