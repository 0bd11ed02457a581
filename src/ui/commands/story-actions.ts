// The actions Why? and Follow, which open the Follow panel on an object or a machine.
import { CircleHelp, Footprints } from 'lucide-react'
import { useEffect } from 'react'
import type { UserChange, UserChangesInspection } from '../../lab/inspection'
import { sessionStore } from '../base/stores'
import { kindOfPlural, partsOfPath, pathOfSubject, pluralOf } from '../session/object-path'
import type { Session } from '../session/session'
import { useStory } from '../session/story-state'
import type { Subject } from '../session/ui-state'
import { useInspection } from '../session/use-inspection'
import type { ObjectAction } from './action'
import { getApiObject } from './requests'

const useKnownChanges = sessionStore<{ readonly changes: readonly UserChange[] }>(() => ({
  changes: [],
}))

/**
 * Polls the engine for the user's changes while the caller is mounted, and renders it again when
 * they differ. `storyActions` offers Follow only for these changes.
 */
export function useUserChanges(): void {
  const changes = useInspection<UserChangesInspection>({ kind: 'userChanges' })?.changes
  useEffect(() => {
    if (changes) useKnownChanges.setState({ changes })
  }, [changes])
  useKnownChanges()
}

/**
 * Returns Why? for any API object, and Follow if the user has changed it. A machine stands for its
 * Node. Events have neither, because the cause record skips them.
 */
export function storyActions(session: Session, subject: Subject): readonly ObjectAction[] {
  const path = pathOfSubject(subject) ?? ''
  const parts = partsOfPath(path)
  if (!parts || parts.resource === 'events') return []
  const { resource, namespace, name } = parts
  const actions: ObjectAction[] = []
  if (subject.kind !== 'machine' || session.cluster.nodes.get(name)) {
    const run = async () => {
      // The path of a custom resource doesn't contain its kind.
      const kind = kindOfPlural(resource) ?? (await getApiObject(session, path))?.kind
      if (kind === undefined) return
      useStory.getState().askWhy({ type: 'objectState', object: { kind, namespace, name } })
    }
    actions.push({
      id: 'why',
      label: 'Why?',
      icon: CircleHelp,
      section: 'look',
      run: () => void run(),
    })
  }
  const change = useKnownChanges
    .getState()
    .changes.find(
      ({ object }) =>
        object.name === name &&
        object.namespace === namespace &&
        pluralOf(object.kind) === resource,
    )
  if (change) {
    const run = () => useStory.getState().follow(change.anchor)
    actions.push({
      id: 'follow',
      label: 'Follow last change',
      icon: Footprints,
      section: 'look',
      run,
    })
  }
  return actions
}
