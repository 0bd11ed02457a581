import { sessionStore } from '../base/stores'
import type { MarkKind } from '../kinds/activity/caption'
import type { ActivityItem } from '../kinds/activity/item'

interface TimelineState {
  /** Microseconds that the strip shows; absent: from the start, as much as there is. */
  readonly span?: number
  /** Its right end; absent: it follows the clock. */
  readonly end?: number
  /** A moment of the past that was pointed at, in virtual time. */
  readonly chosen?: number | undefined
  /** Lines of the feed that a mark stands for. */
  readonly highlight: readonly string[]
  /** What the feed is searched for. */
  readonly text: string
  /** Which marks' lines the feed shows; absent: all lines. */
  readonly kind?: MarkKind | 'warning'
  show(view: { readonly span?: number; readonly end?: number }): void
  choose(time: number | undefined): void
  point(ids: readonly string[]): void
  filter(changes: Partial<Pick<TimelineState, 'text' | 'kind'>>): void
}

export const useTimeline = sessionStore<TimelineState>((set) => ({
  highlight: [],
  text: '',
  show: ({ span, end }) => set({ span, end }),
  choose: (chosen) => set({ chosen }),
  point: (highlight) => set({ highlight }),
  filter: (changes) => set(changes),
}))

/** Whether a line is among what the person asked to see. */
export function isWanted(
  line: ActivityItem,
  { text, kind }: Pick<TimelineState, 'text' | 'kind'>,
): boolean {
  if (kind === 'warning' && line.tone !== 'bad' && line.tone !== 'warn') return false
  if (kind !== undefined && kind !== 'warning' && line.mark !== kind) return false
  const words = text.trim().toLowerCase()
  if (words === '') return true
  const whole = `${line.reason} ${line.about} ${line.text} ${line.namespace ?? ''}`.toLowerCase()
  return words.split(/\s+/).every((word) => whole.includes(word))
}
