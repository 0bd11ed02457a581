import { useMemo } from 'react'
import type { NetworkGroups } from '../../../lab/commands'
import { derive } from '../../session/derive'
import { useValue } from '../../session/hooks'
import { useSession } from '../../session/session'

/** Returns the two groups of the network split. Undefined if the network isn't split. */
export function useSplit(): NetworkGroups | undefined {
  const { lab } = useSession()
  return useValue(useMemo(() => derive([lab], () => lab.get()?.split), [lab]))
}
