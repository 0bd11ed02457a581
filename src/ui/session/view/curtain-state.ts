import type { Session } from '../owners/session'
import { sessionStore } from '../owners/stores'

/**
 * Whether the stage reveals the masters that a cloud provider hosts, or that a phone folds. This has
 * no effect on the cluster.
 */
interface CurtainState {
  readonly isOpen: boolean
  toggle(): void
}

export const curtainStore = sessionStore<CurtainState>((set) => ({
  isOpen: false,
  toggle: () => set(({ isOpen }) => ({ isOpen: !isOpen })),
}))

/**
 * Whether the page hides the masters: a provider hosts them, and the user has not revealed them.
 */
export function areMastersHidden(session: Session, { spec }: Pick<Session, 'spec'>): boolean {
  return spec.hosted && !curtainStore(session).getState().isOpen
}

export function useMastersHidden({ spec }: Pick<Session, 'spec'>): boolean {
  return curtainStore.use(({ isOpen }) => spec.hosted && !isOpen)
}
