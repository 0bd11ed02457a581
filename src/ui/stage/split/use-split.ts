import type { NetworkGroups } from '../../../lab/commands/commands'
import { useLab } from '../../session/sources/hooks'
import { hidesMachineFaults, spoilersStore } from '../../session/teaching/spoilers'

/** Returns the two groups of the network split. Undefined if the network isn't split, or the page hides that. */
export function useSplit(): NetworkGroups | undefined {
  const split = useLab((state) => state?.split, [])
  return spoilersStore.use(hidesMachineFaults) ? undefined : split
}
