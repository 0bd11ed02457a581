import { useEffect, useState } from 'react'
import type { InspectRequest, MachineInspection, PodInspection } from '../../lab/inspection'
import { useSession } from '../session/session'
import { shareStructure } from '../session/structural-sharing'

/**
 * How often an inspection is polled. Polling pauses while the page is hidden or virtual time is
 * stopped.
 */
const POLL_INTERVAL_MS = 250

function useInspection<T>(request: InspectRequest): T | undefined {
  const { engine, lab } = useSession()
  const key = JSON.stringify(request)
  const [latest, setLatest] = useState<{ readonly key: string; readonly value?: T }>({ key })
  useEffect(() => {
    let closed = false
    let busy = false
    let lastPollTime: number | undefined
    const poll = async () => {
      const now = lab.get()?.time
      if (busy || document.visibilityState !== 'visible' || now === lastPollTime) return
      busy = true
      lastPollTime = now
      const value = await engine.lab
        .inspect(JSON.parse(key) as InspectRequest)
        .catch(() => undefined)
      busy = false
      if (closed) return
      setLatest((old) => ({
        key,
        value: shareStructure(old.key === key ? old.value : undefined, value as T | undefined),
      }))
    }
    void poll()
    const timer = setInterval(() => void poll(), POLL_INTERVAL_MS)
    return () => {
      closed = true
      clearInterval(timer)
    }
  }, [engine, lab, key])
  return latest.key === key ? latest.value : undefined
}

/**
 * Polls the engine for a machine's internal state. Undefined until the first response, or if the
 * machine doesn't exist.
 */
export function useMachineInspection(machine: string): MachineInspection | undefined {
  return useInspection<MachineInspection>({ kind: 'machine', machine })
}

/**
 * Polls the engine for pod details that the API object lacks: probe state, back-off and the
 * scheduler's decision.
 */
export function usePodInspection(namespace: string, name: string): PodInspection | undefined {
  return useInspection<PodInspection>({ kind: 'pod', namespace, name })
}
