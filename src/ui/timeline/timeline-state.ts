import { useSyncExternalStore } from 'react'
import type { MarkKind } from '#engine/lab/explanations/caption'
import { activityOf } from '../kinds/activity/activity-of'
import type { ActivityItem } from '../kinds/activity/item'
import { isSystemNamespace } from '../kinds/objects/system-namespaces'
import { useSession } from '../session/owners/contexts'
import { sessionStore } from '../session/owners/stores'
import { viewStore } from '../session/view/view-settings'

interface TimelineState {
  /** The length of the visible range, in microseconds. Undefined to show the run from its start. */
  readonly span?: number
  /** The virtual time at the timeline's right end. Undefined to follow the clock. */
  readonly end?: number
  /** The virtual time that the user has clicked on the timeline. Undefined if none. */
  readonly selectedTime?: number | undefined
  /** The IDs of the feed's highlighted lines: those of the mark that the user has clicked. */
  readonly highlight: readonly string[]
  /** The feed's search text. */
  readonly text: string
  /** Limits the feed to captions, warnings or one kind of mark. Undefined to show all lines. */
  readonly kind?: MarkKind | 'caption' | 'warning'
  setRange(view: { readonly span?: number; readonly end?: number }): void
  selectTime(time: number | undefined): void
  setHighlight(ids: readonly string[]): void
  filter(changes: Partial<Pick<TimelineState, 'text' | 'kind'>>): void
}

export const timelineStore = sessionStore<TimelineState>((set) => ({
  highlight: [],
  text: '',
  kind: 'caption',
  setRange: ({ span, end }) => set({ span, end }),
  selectTime: (selectedTime) => set({ selectedTime }),
  setHighlight: (highlight) => set({ highlight }),
  filter: (changes) => set(changes),
}))

/** Whether an activity item matches the feed's search text and kind filter. */
export function matchesFeedFilter(
  line: ActivityItem,
  { text, kind }: Pick<TimelineState, 'text' | 'kind'>,
): boolean {
  if (kind === 'warning' && line.tone !== 'bad' && line.tone !== 'warn') return false
  if (kind === 'caption' && line.source === 'api') return false
  if (kind && kind !== 'warning' && kind !== 'caption' && line.mark !== kind) return false
  const query = text.trim().toLowerCase()
  if (query === '') return true
  const searchable =
    `${line.reason} ${line.about} ${line.text} ${line.namespace ?? ''}`.toLowerCase()
  return query.split(/\s+/).every((word) => searchable.includes(word))
}

/** Returns all activity items. Those of system namespaces count only if the user shows them. */
export function useVisibleLines(): readonly ActivityItem[] {
  const log = activityOf(useSession())
  const lines = useSyncExternalStore(log.subscribe, log.all)
  const showSystem = viewStore.use(({ showSystem }) => showSystem)
  return showSystem ? lines : lines.filter((line) => !isSystemNamespace(line.namespace))
}
