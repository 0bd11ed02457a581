import { useEffect, useState } from 'react'
import type { InspectRequest, MachineInspection, PodInspection } from '../../lab/inspection'
import { useSession } from '../session/session'
import { shareStructure } from '../session/share'

/** Four times a second, and only while somebody can see it and virtual time moves. */
const PERIOD_MS = 250

function useInspection<T>(request: InspectRequest): T | undefined {
  const { engine, lab } = useSession()
  const key = JSON.stringify(request)
  const [found, setFound] = useState<{ readonly key: string; readonly value?: T }>({ key })
  useEffect(() => {
    let closed = false
    let busy = false
    let asked: number | undefined
    const look = async () => {
      const now = lab.get()?.time
      if (busy || document.visibilityState !== 'visible' || now === asked) return
      busy = true
      asked = now
      const value = await engine.lab
        .inspect(JSON.parse(key) as InspectRequest)
        .catch(() => undefined)
      busy = false
      if (closed) return
      setFound((old) => ({
        key,
        value: shareStructure(old.key === key ? old.value : undefined, value as T | undefined),
      }))
    }
    void look()
    const timer = setInterval(() => void look(), PERIOD_MS)
    return () => {
      closed = true
      clearInterval(timer)
    }
  }, [engine, lab, key])
  return found.key === key ? found.value : undefined
}

/** A look inside a machine, kept fresh; undefined until the first answer, or without such a machine. */
export function useMachineInspection(machine: string): MachineInspection | undefined {
  return useInspection<MachineInspection>({ kind: 'machine', machine })
}

/** A look at a pod beyond what its object says: probes, back-off, the scheduler's decision. */
export function usePodInspection(namespace: string, name: string): PodInspection | undefined {
  return useInspection<PodInspection>({ kind: 'pod', namespace, name })
}
