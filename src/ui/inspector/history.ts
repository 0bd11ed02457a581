import { sessionStore } from '../session/owners/stores'
import type { Subject } from '../session/subject'
import { sameSubject } from '../session/subject'
import { select } from '../session/view/ui-state'

const HISTORY_MAX = 30

interface History {
  /** The previously inspected subjects, most recent last. */
  readonly past: readonly Subject[]
  /** The selections that the inspector's Forward button returns to, with the next one last. */
  readonly future: readonly Subject[]
  readonly current?: Subject
  /** Records the current selection. */
  record(subject: Subject): void
  back(): void
  forward(): void
}

/** The inspector's back and forward history, which works like a browser's. */
export const historyStore = sessionStore<History>((set, get, { page }) => ({
  past: [],
  future: [],
  record(subject) {
    const { current, past } = get()
    if (sameSubject(current, subject)) return
    const before = current ? [...past, current].slice(-HISTORY_MAX) : past
    set({ current: subject, past: before, future: [] })
  },
  back() {
    const { past, future, current } = get()
    const target = past.at(-1)
    if (!target || !current) return
    set({ current: target, past: past.slice(0, -1), future: [...future, current] })
    select(page, target)
  },
  forward() {
    const { past, future, current } = get()
    const target = future.at(-1)
    if (!target || !current) return
    set({ current: target, future: future.slice(0, -1), past: [...past, current] })
    select(page, target)
  },
}))
