import { readSetting } from '../base/settings'
import { savedStore } from '../base/stores'
import { useView } from './view-settings'

export type Arrangement = 'machines' | 'ownership' | 'traffic'

export const arrangements: readonly Arrangement[] = ['machines', 'ownership', 'traffic']

interface ArrangementState {
  /** How the stage lays out the cluster. Saved as a setting. */
  readonly arrangement: Arrangement
  set(arrangement: Arrangement): void
}

function savedArrangement(): Arrangement {
  const value = readSetting<string>('arrangement', 'machines')
  return arrangements.find((arrangement) => arrangement === value) ?? 'machines'
}

export const useArrangement = savedStore<ArrangementState>(
  ({ arrangement }) => ({ arrangement }),
  (set) => ({ arrangement: savedArrangement(), set: (arrangement) => set({ arrangement }) }),
)

/**
 * Cycles through machines, ownership and traffic. If the tables are open, it only closes them and
 * leaves the arrangement unchanged.
 */
export function nextArrangement(): void {
  const view = useView.getState()
  const { arrangement, set } = useArrangement.getState()
  if (view.tablesOpen) view.set({ tablesOpen: false })
  else set(arrangements[(arrangements.indexOf(arrangement) + 1) % arrangements.length]!)
}
