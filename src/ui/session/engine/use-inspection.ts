import { useEffect, useState } from 'react'
import type {
  InspectRequest,
  MachineInspection,
  PodInspection,
} from '#engine/lab/inspections/inspection'
import { useSession } from '../owners/contexts'
import { shareStructure } from '../sources/structural-sharing'

/** The shortest time between two polls. Each follows a change of the lab's state on a visible page. */
const POLL_INTERVAL_MS = 250

/** Polls the engine. Undefined until the first response, or if the request's target doesn't exist. */
export function useInspection<T>(request: InspectRequest): T | undefined {
  return useInspections<T>([request])?.[0]
}

type Results<T> = readonly (T | undefined)[]

/** Like `useInspection`, for several requests whose results arrive together. */
export function useInspections<T>(requests: readonly InspectRequest[]): Results<T> | undefined {
  const { engine, lab } = useSession()
  const key = JSON.stringify(requests)
  const [latest, setLatest] = useState<{ readonly key: string; readonly value?: Results<T> }>({
    key,
  })
  useEffect(() => {
    let closed = false
    let busy = false
    let pause: ReturnType<typeof setTimeout> | undefined
    let polledVersion: number | undefined
    const poll = async () => {
      const { version } = lab
      if (busy || document.visibilityState !== 'visible' || version === polledVersion) return
      busy = true
      polledVersion = version
      const inspect = (request: InspectRequest) =>
        engine.lab.inspect(request).catch(() => undefined)
      const value = (await Promise.all(
        (JSON.parse(key) as InspectRequest[]).map(inspect),
      )) as Results<T>
      clearTimeout(expiry)
      if (closed) return
      pause = setTimeout(() => {
        busy = false
        void poll()
      }, POLL_INTERVAL_MS)
      setLatest((old) => {
        if (old.key !== key) return { key, value }
        const shared = shareStructure(old.value, value)
        return shared === old.value ? old : { key, value: shared }
      })
    }
    // A recorded moment may need a replay to respond. Meanwhile, another moment's result would be false.
    const expiry = setTimeout(() => setLatest({ key }), POLL_INTERVAL_MS)
    void poll()
    const unsubscribe = lab.subscribe(poll)
    document.addEventListener('visibilitychange', poll)
    return () => {
      closed = true
      clearTimeout(expiry)
      clearTimeout(pause)
      unsubscribe()
      document.removeEventListener('visibilitychange', poll)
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
