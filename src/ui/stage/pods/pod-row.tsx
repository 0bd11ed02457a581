import { memo } from 'react'
import { usePodQueue } from '../../kinds/load/bottlenecks'
import { hidesExplanations, spoilersStore } from '../../session/teaching/spoilers'
import { cellSizeOf } from '../layout/cell-grid'
import { StageItem } from '../stage-item'
import { useShownPod } from './pod-hooks'
import { PodLabel, podAttributes, podTitle } from './pod-label'

interface Props {
  readonly podKey: string
  /** The width of the parent, in pixels. */
  readonly width: number
  /** The text at the end of a ready pod's row. The default is the name of its node. */
  readonly note?: string | undefined
}

const HEIGHT = 22

/** A pod on one line, which fills its parent and subscribes to its own data. */
export const PodRow = memo(function PodRow({ podKey, width, note }: Props) {
  const entry = useShownPod(podKey)
  const queue = usePodQueue(podKey)
  const hidesCause = spoilersStore.use(hidesExplanations)
  if (!entry) return null
  const size = cellSizeOf({ width, height: HEIGHT })
  return (
    <StageItem
      subject={{ kind: 'pod', key: podKey }}
      {...podAttributes(entry, undefined, queue)}
      data-size={size}
      title={podTitle(entry)}
      className="pod-cell pod-row"
    >
      <PodLabel
        entry={entry}
        size={size}
        width={width}
        height={HEIGHT}
        load={{ queue, hidesCause, note: note ?? entry.pod.spec?.nodeName }}
      />
    </StageItem>
  )
})
