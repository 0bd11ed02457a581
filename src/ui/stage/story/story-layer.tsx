import { Suspense, useEffect } from 'react'
import { lazyComponent } from '../../base/loading/lazy-component'
import { autoStore, useAutoPause } from '../../session/engine/auto-state'
import { useLab } from '../../session/sources/hooks'
import { storyStore } from '../../session/teaching/story-state'
import type { SurfaceGeometry } from '../surface/surface-geometry'

const StoryMarks = lazyComponent(() => import('./story-marks'))
const AutoPauseMarks = lazyComponent(() => import('./auto-pause-marks'))

/** Draws the current row of Explain, or else the current auto-pause, on the stage. */
export function StoryLayer({ geometry }: { readonly geometry: SurfaceGeometry }) {
  const isOpen = storyStore.use((state) => state.request !== undefined)
  const autoPause = useAutoPause()
  const isAuto = autoStore.use((state) => state.isOn)
  const isPaced = useLab((lab) => isAuto && lab?.auto !== undefined, [isAuto])
  useEffect(() => void (isPaced && AutoPauseMarks.preload()), [isPaced])
  return (
    <Suspense>
      {isOpen ? (
        <StoryMarks geometry={geometry} />
      ) : (
        autoPause && (
          <AutoPauseMarks
            key={`${autoPause.step} ${autoPause.actor}`}
            autoPause={autoPause}
            geometry={geometry}
          />
        )
      )}
    </Suspense>
  )
}
