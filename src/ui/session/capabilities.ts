// What a connection offers beyond the Kubernetes API. The page leaves out whatever needs more.
import type { ReactNode } from 'react'
import { useSession } from './owners/contexts'
import type { Session } from './session'

/**
 * A feature of the simulation, which a real cluster lacks:
 * - `faults`: power, network and process faults, and the cloud provider's operations
 * - `clock`: pausing, speeding up and stepping virtual time, and its pending timers
 * - `xray`: what no API reports, such as a machine's power, processes and messages
 * - `runs`: the recorded run, with going back, saving and links
 * - `setup`: new clusters, added workers, and described or built images
 * - `terminal`: shells, on the user's computer and in containers
 * - `traffic`: requests that the page sends through the cluster's network
 * - `lessons`: lessons, challenges and the welcome
 * - `directWrites`: writes that run without a review, and their Undo
 * - `impersonation`: acting as another user
 */
export type Capability =
  | 'faults'
  | 'clock'
  | 'xray'
  | 'runs'
  | 'setup'
  | 'terminal'
  | 'traffic'
  | 'lessons'
  | 'directWrites'
  | 'impersonation'

/** An action, menu entry, tab or section that exists only if the session has a capability. */
export interface Gated {
  /** Undefined if the Kubernetes API is enough. */
  readonly needs?: Capability | undefined
}

/** Whether the session has a capability. Every session has `undefined`. */
export function supports(session: Session, capability: Capability | undefined): boolean {
  return capability === undefined || session.capabilities.has(capability)
}

/** Returns the items whose `needs` the session meets. */
export function supported<T extends Gated>(session: Session, items: readonly T[]): readonly T[] {
  return items.filter(({ needs }) => supports(session, needs))
}

/** Sets `needs` on each item. */
export function needing<T extends Gated>(needs: Capability, items: readonly T[]): readonly T[] {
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
