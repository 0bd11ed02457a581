import { useMemo, useSyncExternalStore } from 'react'
import { clockText } from '../base/time'
import { activityOf } from '../kinds/activity/activity-of'
import { textAt } from '../kinds/activity/caption'
import type { ActivityItem } from '../kinds/activity/item'
import { isSystemNamespace } from '../kinds/system-namespaces'
import { useValue } from '../session/hooks'
import type { Session } from '../session/session'
import { useUi } from '../session/ui-state'
import { useView } from '../session/view-settings'

const CAPTIONS_MAX = 4

/**
 * Shows the latest captions on one line, newest first. Captions that don't fit completely are
 * hidden.
 */
export function LatestLines({ session }: { readonly session: Session }) {
  const log = activityOf(session)
  const captions = useSyncExternalStore(log.subscribe, log.captions)
  const showSystem = useView(({ showSystem }) => showSystem)
  // Omit the user's own actions from the latest captions: the notice beside them already shows
  // those, with an Undo button.
  const latest = useMemo(
    () =>
      captions
        .filter(({ source, namespace }) => {
          return source === 'story' && (showSystem || !isSystemNamespace(namespace))
        })
        .slice(-CAPTIONS_MAX)
        .reverse(),
    [captions, showSystem],
  )
  const now = useValue(session.lab)?.time ?? 0
  return (
    <ol
      className="flex h-7 min-w-64 flex-1 flex-wrap gap-x-5 overflow-hidden leading-7 whitespace-nowrap"
      aria-label="Latest events, newest first"
    >
      {latest.length === 0 && <li className="text-muted">Nothing new yet.</li>}
      {latest.map((item, index) => (
        <li key={item.id} className="flex max-w-full min-w-0">
          <Line item={item} text={textAt(item, now)} isNewest={index === 0} />
        </li>
      ))}
    </ol>
  )
}

interface LineProps {
  readonly item: ActivityItem
  readonly text: string
  readonly isNewest: boolean
}

function Line({ item, text, isNewest }: LineProps) {
  const select = useUi((state) => state.select)
  const [subject] = item.subjects
  const content = (
    <>
      <b className="mr-1.5 font-mono text-xs font-semibold text-ink tabular-nums">
        {clockText(item.time, 0)}
      </b>
      {text}
    </>
  )
  const className = `min-w-0 truncate ${isNewest ? 'text-ink' : 'text-muted'}`
  if (!subject) return <span className={className}>{content}</span>
  return (
    <button
      type="button"
      className={`${className} rounded outline-offset-[-2px] hover:text-ink hover:underline`}
      title={`${text} Click to inspect.`}
      // Keep the caption out of the tab order, because hidden captions must not get the focus.
      // Keyboard users can use the activity feed.
      tabIndex={-1}
      onClick={() => select(subject)}
    >
      {content}
    </button>
  )
}
