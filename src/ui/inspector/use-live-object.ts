import { useMemo } from 'react'
import type { KubeObject } from '#engine/api/object'
import { useSession } from '../session/owners/contexts'
import { useValue } from '../session/sources/hooks'
import { type LiveObjectState, liveObject } from './live-object'

export type { LiveObjectState } from './live-object'

/**
 * Watches one object of any kind by its API path. After a deletion, returns the last known state
 * and the virtual time at which the deletion was observed.
 */
export function useLiveObject<T extends KubeObject = KubeObject>(path: string): LiveObjectState<T> {
  const session = useSession()
  const source = useMemo(() => liveObject(session, path), [session, path])
  return useValue(source) as LiveObjectState<T>
}
