import { useEffect } from 'react'
import { useSession } from '../../session/owners/contexts'
import { xrayStore } from '../../session/view/xray-state'
import { useShowsMessages } from '../messages/messages'

/**
 * Subscribes to the lab's optional data only while the stage shows it: the machines' actual pods
 * for the X-ray, and messages at low speed.
 */
export function useLabObservation(): void {
  const { engine } = useSession()
  const pods = xrayStore.use((state) => state.on)
  const messages = useShowsMessages()
  useEffect(() => {
    engine.lab.observe({ pods, messages })
    return () => engine.lab.observe({})
  }, [engine, pods, messages])
}
