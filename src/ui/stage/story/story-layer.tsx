import { Suspense } from 'react'
import { lazyComponent } from '../../base/lazy-component'
import { storyStore } from '../../session/teaching/story-state'
import type { SurfaceGeometry } from '../surface/surface-geometry'

const StoryMarks = lazyComponent(() => import('./story-marks'))

/** Draws the current row of Explain on the stage. Its code is loaded when a story opens. */
export function StoryLayer({ geometry }: { readonly geometry: SurfaceGeometry }) {
  const isOpen = storyStore.use((state) => state.request !== undefined)
  return <Suspense>{isOpen && <StoryMarks geometry={geometry} />}</Suspense>
}
