import { useState } from 'react'
import { persistenceStatusStore } from '../../session/runs/persist-run'
import { Offer } from '../../session/view/offer'
import { unstoredClosedStore } from './closed-tabs'
import { tabsStore } from './tabs'

/** Warns of tabs that the browser couldn't store, unless the page already warns of its storage. */
export function UnsavedTabsOffer() {
  const hasUnsaved = tabsStore.use(({ unpersisted }) => unpersisted.length > 0)
  const hasUnsavedClosed = unstoredClosedStore.use(({ unstored }) => unstored.size > 0)
  const isWarned = persistenceStatusStore.use(({ failure }) => failure !== undefined)
  const [isHidden, setHidden] = useState(false)
  if (!(hasUnsaved || hasUnsavedClosed) || isWarned || isHidden) return null
  return (
    <Offer
      id="unsaved-tabs"
      rank="task"
      tone="warn"
      text="A tab won't survive a reload, because browser storage is full or blocked."
      detail="Close some tabs, or save the text elsewhere."
      onClose={() => setHidden(true)}
    />
  )
}
