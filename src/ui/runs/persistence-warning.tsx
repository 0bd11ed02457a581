import { useState } from 'react'
import { useSession } from '../session/owners/contexts'
import { lossStore } from '../session/runs/open-work'
import { persistenceStatusStore } from '../session/runs/persist-run'
import { Offer } from '../session/view/offer'
import { saveRun } from './save-run'

const LOSS_TEXTS = {
  data: "The browser erased this site's data. Your open work is stored again, but other runs and results are lost.",
  run: "This tab's cluster is no longer stored in the browser, so a new one started.",
}

/** Warns that a kind of browser storage is blocked, full or erased, and offers to save the run to a file. */
export function PersistenceWarning() {
  const failure = persistenceStatusStore.use((state) => state.failure)
  const [isHidden, setHidden] = useState(false)
  const session = useSession()
  const { lost } = lossStore.use()
  if (lost && failure === undefined) {
    const hide = () => lossStore(session.page).setState({ lost: undefined })
    return <Offer id="lost-work" rank="task" tone="warn" text={LOSS_TEXTS[lost]} onClose={hide} />
  }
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
