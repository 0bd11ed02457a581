// What the teacher has begun in this tab. It survives a reload, so that the page can send it again.

import { isPlainObject } from '#engine/std/plain-object'
import { parseJson } from '#teaching/live-class/messages'
import type { ClassDestination, Poll } from '#teaching/live-class/state'
import { teacherSecret } from '../../base/modes/class-secret'
import { storageKey } from '../../base/saved-data'
import { sessionItems } from '../../base/session-items'
import type { Votes } from '../../lessons/presenter/votes'
import { homeStore } from '../../session/owners/stores'

/** A longer destination would fill `sessionStorage`, so a reload forgets it. In characters. */
const STORED_DESTINATION_MAX = 1_000_000

/** What the class can do to the teacher's cluster. `target` is a machine's name or a pod's key. */
export interface VotedAction {
  readonly verb: 'powerOff' | 'powerOn' | 'deletePod'
  readonly target: string
}

interface Brought {
  readonly destination: ClassDestination
  readonly text: string
}

/**
 * The latest question of a lesson. When the teacher leaves its step, `poll` becomes undefined, or the
 * question is dropped if the step has run.
 */
export interface Asked {
  readonly id: string
  readonly question: string
  readonly votes: Votes
  readonly poll?: Poll | undefined
}

export interface Teaching {
  /** Whether this tab has already shown the students' address. */
  readonly hasInvited?: boolean
  readonly showsNames?: boolean
  readonly brought?: Brought | undefined
  /** Takes the place of `brought` until the teacher leaves the example. */
  readonly broughtExample?: Brought | undefined
  readonly asked?: Asked | undefined
  /** The teacher's own question, or a round of breaking with an action for each choice. */
  readonly own?: { readonly poll: Poll; readonly actions?: readonly VotedAction[] } | undefined
  /** Where the run was when the class began to break it. Undefined if there is nothing to undo. */
  readonly breaking?:
    | {
        readonly runId: string | undefined
        readonly inputCount: number
        readonly time: number
      }
    | undefined
}

/** Undefined if the tab has no record of this class. */
function readTeaching(): Teaching | undefined {
  try {
    const stored = parseJson(sessionItems.getItem(storageKey('teaching')) ?? '')
    return isPlainObject(stored) && stored.secret === teacherSecret() ? stored : undefined
  } catch {
    return undefined
  }
}

function writeTeaching({ brought, ...rest }: Teaching): void {
  const fits = (brought?.text.length ?? 0) <= STORED_DESTINATION_MAX
  const record = { ...rest, brought: fits ? brought : undefined, secret: teacherSecret() }
  try {
    sessionItems.setItem(storageKey('teaching'), JSON.stringify(record))
  } catch {
    // The class goes on, and only a reload would forget this.
  }
}

export const teachingStore = homeStore<Teaching>(
  () => readTeaching() ?? {},
  (store) => store.subscribe(writeTeaching),
)
