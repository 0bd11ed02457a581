import { useMemo } from 'react'
import type { NetworkGroups } from '../../../lab/commands/commands'
import { useSession } from '../../session/owners/contexts'
import { derive } from '../../session/sources/derive'
import { useValue } from '../../session/sources/hooks'
import { hidesMachineFaults, useSpoilers } from '../../session/teaching/spoilers'

/** Returns the two groups of the network split. Undefined if the network isn't split, or the page hides that. */
export function useSplit(): NetworkGroups | undefined {
  const { lab } = useSession()
  const split = useValue(useMemo(() => derive([lab], () => lab.get()?.split), [lab]))
  return useSpoilers(hidesMachineFaults) ? undefined : split
}
