import type { ReactNode } from 'react'
import { hidesExplanations, spoilersStore } from '../session/teaching/spoilers'

/** Wraps a cause, advice or a forecast. Renders nothing while a lesson or an exercise hides those. */
export function Explanation({ children }: { readonly children: ReactNode }) {
  return spoilersStore.use(hidesExplanations) ? null : children
}
