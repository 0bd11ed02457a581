import { Heading } from 'react-aria-components/Heading'
import { ModalDialog } from '../../base/modal-dialog'
import type { Tab } from './tab-storage'

interface Props {
  readonly tab: Tab
  onClose(): void
  onDone(): void
}

/** A confirmation dialog for closing a tab that the user has edited. */
export default function CloseDialog({ tab, onClose, onDone }: Props) {
  return (
    <ModalDialog
      boxClassName="w-[min(420px,94vw)]"
      onClose={onDone}
      role="alertdialog"
      className="p-5"
    >
      <Heading slot="title" className="mb-2 text-base font-semibold">
        Close {tab.name}?
      </Heading>
      <p className="text-[13px] text-muted">
        You've edited this tab. You can reopen it until you leave the page.
      </p>
      <div className="mt-4 flex justify-end gap-2">
        <button type="button" className="btn h-8" onClick={onDone}>
          Cancel
        </button>
        <button
          type="button"
          className="btn btn-primary h-8"
          onClick={() => {
            onClose()
            onDone()
          }}
          data-testid="confirm-close"
        >
          Close
        </button>
      </div>
    </ModalDialog>
  )
}
