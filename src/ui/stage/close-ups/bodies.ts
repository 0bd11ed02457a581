import type { ComponentType } from 'react'
import type { CloseUp } from '../../../lab/stage-direction'

export interface CloseUpProps {
  readonly closeUp: CloseUp
}

/** What each close-up draws inside the frame. Each loads when it is first opened. */
export const closeUpBodies: { readonly [kind in CloseUp['kind']]?: ComponentType<CloseUpProps> } = {
  // The control plane
  // The app
}
