// The messages that every page with a narrator has: the latest notice, a failed Apply and an outage.

import { useSyncExternalStore } from 'react'
import { currentOutage, subscribeToOutage } from '../../site/outage'
import { hasOutageLine, outageText } from '../base/loading/outage-notice'
import { isAccessDenied } from '../commands/access/forbidden-help'
import { setDialog } from '../commands/dialog-state'
import { useSession } from '../session/owners/contexts'
import { Offer, offersStore } from '../session/view/offer'
import { type Notice, noticeStore } from '../session/view/ui-state'
import { viewStore } from '../session/view/view-settings'
import { applyFailureStore } from '../session/work/apply-failure'
import { useHasLaterAction } from '../session/work/latest-action'

/** `NoticeText` shows and announces the notice. This only competes for the line. */
export function NoticeOffer({ notice }: { readonly notice: Notice }) {
  const { text, tone } = notice
  const { page } = useSession()
  const explain = () => setDialog(page, { kind: 'forbidden', message: text })
  const action = isAccessDenied(text) ? { label: 'Show missing rule', run: explain } : notice.action
  const hide = () => noticeStore(page).setState({ notice: undefined })
  const onClose = viewStore.use((state) => state.keepsNotices) ? hide : undefined
  return (
    <Offer
      id="notice"
      rank="reply"
      tone={tone}
      text={text}
      action={action}
      onClose={onClose}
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
