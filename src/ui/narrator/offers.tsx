// The messages that every page with a narrator has: the latest notice, a failed Apply and an outage.

import { useState, useSyncExternalStore } from 'react'
import { currentOutage, subscribeToOutage } from '#page-loader/outage'
import { hasOutageLine, outageText } from '../base/loading/outage-notice'
import { isAccessDenied } from '../commands/access/forbidden-help'
import { setDialog } from '../commands/dialog-state'
import { useNews } from '../commands/news'
import { useEndAtNextAction } from '../commands/notice-rule'
import { undoHistoryStore } from '../commands/undo-history'
import { reportOf } from '../kinds/cluster/diagnosis'
import { useSession } from '../session/owners/contexts'
import { useValue } from '../session/sources/hooks'
import { Offer, offersStore } from '../session/view/offer'
import { noticeStore } from '../session/view/ui-state'
import { viewStore } from '../session/view/view-settings'
import { applyFailureStore } from '../session/work/apply-failure'
import { useHasLaterAction } from '../session/work/latest-action'

/** `NoticeText` shows and announces the notice. This only competes for the line. */
export function NoticeOffer() {
  const session = useSession()
  const { page } = session
  const { notice } = useNews()
  const report = useValue(reportOf(session))
  const done = undoHistoryStore.use((state) => state.done)
  const isKept = viewStore.use((state) => state.keepsNotices)
  const [endedId, setEndedId] = useState<number>()
  useEndAtNextAction(notice?.id, () => setEndedId(notice?.id))
  if (!notice || notice.id === endedId) return null
  const { text, tone } = notice
  // A refusal is a result, and so is an action's own notice until its report arrives.
  const isOfAction = done?.notice === notice.id && !done.isEdit
  if (isOfAction && tone !== 'bad' && report && report.action >= done.action) return null
  const explain = () => setDialog(page, { kind: 'forbidden', message: text })
  const action = isAccessDenied(text) ? { label: 'Show missing rule', run: explain } : notice.action
  const hide = () => noticeStore(page).setState({ notice: undefined })
  return (
    <Offer
      id="notice"
      rank={isOfAction || tone === 'bad' ? 'reply' : 'notice'}
      tone={tone}
      text={text}
      action={action}
      onClose={isKept ? hide : undefined}
      isSilent
    />
  )
}

/** The editor announces the failure, together with its first error. */
export function ApplyFailureOffer() {
  const failure = applyFailureStore.use((state) => state.failure)
  const isOld = useHasLaterAction(failure?.action)
  // A remedy that repeats the Apply comes first, also if it was found before the Apply had ended.
  const hasRemedy = offersStore.use((all) =>
    [...all.values()].some(({ id, tone }) => id === 'remedies' && tone === 'bad'),
  )
  if (!failure) return null
  const action = { label: 'Show error', run: failure.show }
  return (
    <Offer
      id="apply-failure"
      rank={isOld || hasRemedy ? 'guide' : 'task'}
      tone="bad"
      text={failure.sentence}
      action={action}
      isSilent
    />
  )
}

export function OutageOffer() {
  const outage = useSyncExternalStore(subscribeToOutage, currentOutage)
  if (!outage || hasOutageLine()) return null
  const reload = { label: 'Reload', run: () => location.reload() }
  const [text, action] = [outageText(outage), outage === 'gone' ? reload : undefined]
  return <Offer id="outage" rank="page" tone="warn" text={text} action={action} />
}
