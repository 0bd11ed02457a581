// What the terminal points at on the stage: the objects that kubectl printed, and the pods of open streams.

import { useSyncExternalStore } from 'react'
import type { PodStream } from '#engine/client/connection'
import { useSession } from '../owners/contexts'
import { perSession, sessionStore } from '../owners/stores'
import { deriveAsIs } from '../sources/derive'
import { type Subject, subjectId } from '../subject'
import { hidesExplanations, spoilersOf, spoilersStore } from '../teaching/spoilers'

interface PointedAt {
  /** The number of the latest listing that had each subject, by `subjectId`. */
  readonly listed: ReadonlyMap<string, number>
  /** The line about a listing that found nothing. Undefined if there is none. */
  readonly miss:
    | { readonly listing: number; readonly text: string; readonly detail: string }
    | undefined
  /** The open streams, by the name of their shell. */
  readonly streams: { readonly [shell: string]: readonly PodStream[] }
}

const NOTHING: PointedAt = { listed: new Map(), miss: undefined, streams: {} }

export const pointedAtStore = sessionStore<PointedAt>(() => NOTHING)

const shownOf = perSession((session) => {
  const [store, { page }] = [pointedAtStore(session), session]
  return deriveAsIs([store, spoilersStore(page)], () =>
    hidesExplanations(spoilersOf(page)) ? NOTHING : store.getState(),
  )
})

/** Reads a part of what is shown, which is nothing while explanations are hidden. */
export function usePointedAt<T>(select: (state: PointedAt) => T): T {
  const shown = shownOf(useSession())
  return useSyncExternalStore(shown.subscribe, () => select(shown.get()))
}

/** Returns the value of a subject's `data-listed`. */
export const useListed = (subject: Subject): '' | undefined =>
  usePointedAt(({ listed }) => (listed.has(subjectId(subject)) ? '' : undefined))
