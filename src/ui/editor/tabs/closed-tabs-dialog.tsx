import { useRef, useState } from 'react'
import { Button } from '../../base/controls/button'
import { DeleteButton, type Deletion, ignoreSecondClick } from '../../base/controls/delete-button'
import { DialogFrame } from '../../base/controls/dialog-frame'
import { formatCount } from '../../base/words'
import { usePage } from '../../session/owners/contexts'
import { openDialog } from '../../session/view/ui-state'
import { reopenTab } from '../editor-commands'
import {
  CLOSED_TABS_MAX,
  type ClosedTab,
  closedTabs,
  deleteAllClosed,
  deleteClosed,
  unstoredClosedStore,
} from './closed-tabs'

/** Lists the closed tabs by name, to reopen one or to delete them for good. */
export default function ClosedTabsDialog() {
  const page = usePage()
  const { unstored } = unstoredClosedStore.use()
  const closed = closedTabs(page)
  /** The key of the tab whose deletion waits for confirmation. */
  const [deletingKey, setDeletingKey] = useState<string>()
  const summary = useRef<HTMLParagraphElement>(null)
  const close = () => openDialog(page, undefined)
  // The pressed button goes with its row.
  const keepFocus = () => summary.current?.focus()
  return (
    <DialogFrame title="Closed tabs" onClose={close}>
      <div
        className="grid grid-cols-[minmax(0,1fr)] gap-3 text-sm"
        onClickCapture={ignoreSecondClick}
        data-testid="closed-tabs"
      >
        <p ref={summary} tabIndex={-1} className="text-muted outline-none">
          {closed.length === 0 && 'There are no closed tabs. '}
          This browser keeps the latest {CLOSED_TABS_MAX}, or fewer if they are large. A link has
          the text of one only if your cluster has used or created its file.
        </p>
        <ul className="grid grid-cols-[minmax(0,1fr)] gap-1 empty:hidden">
          {closed.map((one) => (
            <Row
              key={one.key}
              closed={one}
              isStored={!unstored.has(one.key)}
              onOpen={() => {
                close()
                reopenTab(page, one)
              }}
              isConfirming={one.key === deletingKey}
              onConfirming={(isConfirming) => setDeletingKey(isConfirming ? one.key : undefined)}
              onDelete={() => {
                deleteClosed(page, one.key)
                keepFocus()
              }}
            />
          ))}
        </ul>
        {closed.length > 1 && (
          <DeleteAll
            count={closed.length}
            onDelete={() => {
              deleteAllClosed(page)
              keepFocus()
            }}
          />
        )}
      </div>
    </DialogFrame>
  )
}

interface RowProps extends Deletion {
  readonly closed: ClosedTab
  readonly isStored: boolean
  onOpen(): void
}

function Row({ closed: { tab, closedAtMs }, isStored, onOpen, ...deletion }: RowProps) {
  const details = [
    new Date(closedAtMs).toLocaleString([], { dateStyle: 'medium', timeStyle: 'short' }),
    formatCount(tab.text.trimEnd().split('\n').length, 'line'),
    ...(isStored ? [] : ["won't survive a reload"]),
  ]
  return (
    <li className="flex min-h-10 items-center gap-2" data-testid="closed-tab" data-name={tab.name}>
      <div className="min-w-0 flex-1">
        <p className="truncate font-medium" translate="no">
          {tab.name}
        </p>
        <p className="text-[13px] text-muted">{details.join(' · ')}</p>
      </div>
      {!deletion.isConfirming && (
        <Button aria-label={`Reopen ${tab.name}`} onClick={onOpen}>
          Reopen
        </Button>
      )}
      <DeleteButton subject={tab.name} {...deletion} />
    </li>
  )
}

function DeleteAll({ count, onDelete }: { readonly count: number; onDelete(): void }) {
  const [isConfirming, setIsConfirming] = useState(false)
  // One button asks and cancels, so that the focus never starts on the one that deletes.
  return (
    <div className="flex flex-wrap items-center gap-2 border-t border-line pt-3">
      <Button onClick={() => setIsConfirming(!isConfirming)}>
        {isConfirming ? 'Cancel' : 'Delete all…'}
      </Button>
      {isConfirming && (
        <>
          <Button variant="danger" onClick={onDelete}>
            Delete {count} tabs
          </Button>
          <span role="status">This can't be undone. Open tabs stay.</span>
        </>
      )}
    </div>
  )
}
