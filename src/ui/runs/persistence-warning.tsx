import { useState } from 'react'
import { useSession } from '../session/owners/contexts'
import { persistenceStatusStore } from '../session/runs/persist-run'
import { Offer } from '../session/view/offer'
import { saveRun } from './save-run'

/** Warns that a kind of browser storage is blocked or full, and offers to save the run to a file. */
export function PersistenceWarning() {
  const failure = persistenceStatusStore.use((state) => state.failure)
  const [isHidden, setHidden] = useState(false)
  const session = useSession()
  if (failure === undefined || isHidden) return null
  return (
    <Offer
      id="keeping-warning"
      rank="task"
      tone="warn"
      text="This browser can't store your cluster or progress, so reloading the page may lose them."
      action={{ label: 'Save this run…', run: () => saveRun(session) }}
      onClose={() => setHidden(true)}
    />
  )
}
