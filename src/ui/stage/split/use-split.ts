import { useMemo } from 'react'
import type { NetworkGroups } from '#engine/lab/commands/commands'
import { useLab } from '../../session/sources/hooks'
import { hidesMachineFaults, spoilersStore } from '../../session/teaching/spoilers'
import { useStageContext } from '../stage-context'
import { layOutSplit } from './split-layout'

/** Returns the two groups of the network split. Undefined if the network isn't split, or the page hides that. */
export function useSplit(): NetworkGroups | undefined {
  const split = useLab((state) => state?.split, [])
  return spoilersStore.use(hidesMachineFaults) ? undefined : split
}

/** Returns a machine's side of a split, such as `both sides`. Undefined if its position shows that. */
export function useSideText(id: string): string | undefined {
  const split = useSplit()
  const { layout, model } = useStageContext()
  return useMemo(
    () => split && layOutSplit(layout, model, split).sides.get(id),
    [split, layout, model, id],
  )
}
