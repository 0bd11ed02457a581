import { useState } from 'react'
import type { Deployment } from '#engine/api/generated/apps-v1'
import { notifyDone, undoHistoryStore } from '../commands/undo-history'
import { idOf } from '../kinds/graph/node-id'
import { type Count, lastCountStore } from '../kinds/workloads/counts'
import { useSession } from '../session/owners/contexts'
import type { Session } from '../session/owners/session'
import { Offer } from '../session/view/offer'
import { noticeStore, notify } from '../session/view/ui-state'
import { useHasLaterAction } from '../session/work/latest-action'
import { useFoundField } from './use-found-field'

/** After the user has scaled a workload, offers to write the number into its manifest. */
export default function ManifestOffer() {
  const { count, notice } = lastCountStore.use()
  const isLatest = undoHistoryStore.use(({ done }) => done?.notice === notice)
  const hasOtherNotice = noticeStore.use((state) => (state.notice?.id ?? notice) !== notice)
  const hasOtherAction = useHasLaterAction(undoHistoryStore.use(({ done }) => done?.action))
  if (!count || !isLatest) return null
  const key = `${idOf(count.object)} ${count.value}`
  return <CountOffer key={key} count={count} lendsAction={!hasOtherNotice && !hasOtherAction} />
}

function CountOffer({
  count,
  lendsAction,
}: {
  readonly count: Count
  readonly lendsAction: boolean
}) {
  const session = useSession()
  const { object, field, value } = count
  const found = useFoundField({ id: idOf(object), path: ['spec', field] })
  const written = (found?.object as Deployment | undefined)?.spec?.[field as 'replicas']
  // A number that the user has typed since then is meant to be applied.
  const [first, setFirst] = useState(written)
  if (first === undefined && written !== undefined) setFirst(written)
  if (!found || written === undefined || written === value || written !== first) return null
  return (
    <Offer
      id="manifest-differs"
      rank="guide"
      tone="plain"
      text={`${found.file} still has ${field}: ${written}.`}
      detail="The next Apply goes back to that number."
      action={{ label: `Write ${value} in manifest`, run: () => writeCount(session, count) }}
      lendsAction={lendsAction}
      onClose={() => lastCountStore(session).setState({ count: undefined })}
    />
  )
}

async function writeCount(session: Session, { object, field, value }: Count): Promise<void> {
  const edit = () => ({ fields: [{ path: ['spec', field], value }] })
  const result = await session.page.editor.editObjects([{ id: idOf(object), live: object, edit }])
  if ('advice' in result) return notify(session.page, `${result.advice} ${field}: ${value}`, 'bad')
  const undo = { undoes: `restore ${result.files[0]}`, undo: result.undo }
  notifyDone(session, {
    text: `Wrote ${field}: ${value} in ${result.files[0]}.`,
    undo,
    isEdit: true,
  })
}
