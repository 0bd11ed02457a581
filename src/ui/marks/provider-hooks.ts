import { useMemo } from 'react'
import type { ProviderState } from '../../lab/state'
import { useSession } from '../session/owners/contexts'
import { derive } from '../session/sources/derive'
import { useValue } from '../session/sources/hooks'

/** Returns the state of the cluster's cloud provider. Undefined on bare metal. */
export function useProvider(): ProviderState | undefined {
  const { lab } = useSession()
  return useValue(useMemo(() => derive([lab], () => lab.get()?.provider), [lab]))
}
