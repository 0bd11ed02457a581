import type { Session } from './session'

/**
 * Memoizes a factory per session. The value is created on first use and garbage-collected with the
 * session.
 */
export function perSession<T>(open: (session: Session) => T): (session: Session) => T {
  const opened = new WeakMap<Session, { readonly value: T }>()
  return (session) => {
    let found = opened.get(session)
    if (!found) {
      found = { value: open(session) }
      opened.set(session, found)
    }
    return found.value
  }
}
