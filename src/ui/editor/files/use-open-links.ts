import { useEffect, useEffectEvent } from 'react'
import { useSession } from '../../session/owners/contexts'

/** Opens the files of `#open=URL`, and removes the fragment so that a reload doesn't ask again. */
export function useOpenLinks(): void {
  const session = useSession()
  const readFragment = useEffectEvent(async () => {
    const { hash, pathname, search } = location
    if (!hash.startsWith('#open=')) return
    history.replaceState(history.state, '', pathname + search)
    await (await import('./open-url')).openLink(session, hash)
  })
  useEffect(() => {
    void readFragment()
    const listener = () => void readFragment()
    addEventListener('hashchange', listener)
    return () => removeEventListener('hashchange', listener)
  }, [])
}
