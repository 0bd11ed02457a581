import type { ReactNode } from 'react'
import { hidesExplanations, spoilersStore } from '../session/teaching/spoilers'

interface Props {
  readonly children: ReactNode
  readonly fallback?: ReactNode
}

/** Wraps a cause, advice or a forecast. Renders `fallback` while a lesson or an exercise hides those. */
export function Explanation({ children, fallback }: Props) {
  return spoilersStore.use(hidesExplanations) ? fallback : children
}
