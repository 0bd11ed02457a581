// What a connection offers beyond the Kubernetes API. The page leaves out whatever needs more.
import type { ReactNode } from 'react'
import { useSession } from './owners/contexts'
import type { Capability, Session } from './owners/session'

/** An action, menu entry, tab or section that exists only if the session has a capability. */
export interface NeedsCapability {
  /** Undefined if the Kubernetes API is enough. */
  readonly needs?: Capability | undefined
}

/** Whether the session has a capability. Every session has `undefined`. */
export function supports(session: Session, capability: Capability | undefined): boolean {
  return capability === undefined || session.capabilities.has(capability)
}

/** Returns the items whose `needs` the session meets. */
export function supported<T extends NeedsCapability>(
  session: Session,
  items: readonly T[],
): readonly T[] {
  return items.filter(({ needs }) => supports(session, needs))
}

/** Sets `needs` on each item. */
export function needing<T extends NeedsCapability>(
  needs: Capability,
  items: readonly T[],
): readonly T[] {
  return items.map((item) => ({ ...item, needs }))
}

export function useCapability(capability: Capability): boolean {
  return supports(useSession(), capability)
}

interface NeedsProps {
  readonly capability: Capability
  readonly children: ReactNode
}

/** Renders its children only if the session has the capability. */
export function Needs({ capability, children }: NeedsProps): ReactNode {
  return useCapability(capability) ? children : null
}
