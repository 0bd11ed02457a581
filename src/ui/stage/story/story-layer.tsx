import { Suspense, useEffect } from 'react'
import { lazyComponent } from '../../base/loading/lazy-component'
import { autoStore, useBeat } from '../../session/engine/auto-state'
import { useLab } from '../../session/sources/hooks'
import { storyStore } from '../../session/teaching/story-state'
import type { SurfaceGeometry } from '../surface/surface-geometry'

const StoryMarks = lazyComponent(() => import('./story-marks'))
const BeatMarks = lazyComponent(() => import('./beat-marks'))

/** Draws the current row of Explain, or else the current beat, on the stage. */
export function StoryLayer({ geometry }: { readonly geometry: SurfaceGeometry }) {
  const isOpen = storyStore.use((state) => state.request !== undefined)
  const beat = useBeat()
  const isAuto = autoStore.use((state) => state.isOn)
  const isPaced = useLab((lab) => isAuto && lab?.auto !== undefined, [isAuto])
  useEffect(() => void (isPaced && BeatMarks.preload()), [isPaced])
  return (
    <Suspense>
      {isOpen ? (
        <StoryMarks geometry={geometry} />
      ) : (
        beat && <BeatMarks key={`${beat.step} ${beat.actor}`} beat={beat} geometry={geometry} />
      )}
    </Suspense>
  )
}
