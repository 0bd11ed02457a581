// The actions Why? and Follow, which open the Follow panel on an object or a machine.

import { CircleHelp, Footprints } from 'lucide-react'
import { useEffect } from 'react'
import type { UserChange, UserChangesInspection } from '../../lab/inspections/inspection'
import { supports } from '../session/capabilities'
import { useInspection } from '../session/engine/use-inspection'
import { kindOfPlural, partsOfPath, pathOfSubject } from '../session/objects/object-path'
import { usePage } from '../session/owners/contexts'
import type { Session } from '../session/owners/session'
import { runStore } from '../session/owners/stores'
import type { Subject } from '../session/subject'
import { hidesExplanations, spoilersOf } from '../session/teaching/spoilers'
import { storyStore } from '../session/teaching/story-state'
import type { ObjectAction } from './action'

const knownChangesStore = runStore<{ readonly changes: readonly UserChange[] }>(() => ({
  changes: [],
}))

/**
 * Polls the engine for the user's changes while the caller is mounted, and renders it again when
 * they differ. `storyActions` offers Follow only for these changes.
 */
export function useUserChanges(): void {
  const page = usePage()
  const changes = useInspection<UserChangesInspection>({ kind: 'userChanges' })?.changes
  useEffect(() => {
    if (changes) knownChangesStore(page.run).setState({ changes })
  }, [changes])
  knownChangesStore.use()
}

/**
 * Returns Why? for any API object, and Follow if the user has changed it. A machine stands for its
 * Node. Events have neither, because the cause record skips them.
 */
export function storyActions(session: Session, subject: Subject): readonly ObjectAction[] {
  const { page } = session
  const path = pathOfSubject(subject) ?? ''
  const parts = partsOfPath(path)
  const kind = parts && kindOfPlural(parts.resource, parts.group)
  if (!parts || kind === undefined || kind === 'Event' || hidesExplanations(spoilersOf(page)))
    return []
  const { namespace, name } = parts
  const actions: ObjectAction[] = []
  const isApiObject = subject.kind !== 'machine' || session.cluster.nodes.get(name) !== undefined
  if (isApiObject) {
    const run = () =>
      storyStore(page).getState().askWhy({ type: 'objectState', object: { kind, namespace, name } })
    actions.push({
      id: 'why',
      opensPanel: true,
      label: 'Why?',
      icon: CircleHelp,
      section: 'look',
      run,
    })
  }
  const change = knownChangesStore(page.run)
    .getState()
    .changes.find(
      ({ object }) =>
        object.name === name && object.namespace === namespace && object.kind === kind,
    )
  // Without a recorded run, the last change is inferred from the object, and can be any client's.
  const inferred = { type: 'object', object: { kind, namespace, name } } as const
  const anchor = supports(session, 'runs') || !isApiObject ? change?.anchor : inferred
  if (anchor) {
    const run = () => storyStore(page).getState().follow(anchor)
    actions.push({
      id: 'follow',
      opensPanel: true,
      label: 'Follow last change',
      icon: Footprints,
      section: 'look',
      run,
    })
  }
  return actions
}
