import { Heading } from 'react-aria-components/Heading'
import { Button } from '../../base/controls/button'
import { ModalDialog } from '../../base/controls/modal-dialog'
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
      <Heading slot="title" className="mb-2 text-base font-semibold wrap-anywhere">
        Close {tab.name}?
      </Heading>
      <p className="text-[13px] text-muted">
        You've edited this tab. You can reopen it from Closed tabs, in the editor's menu.
      </p>
      <div className="mt-4 flex justify-end gap-2">
        <Button className="h-8" onClick={onDone}>
          Cancel
        </Button>
        <Button
          variant="primary"
          className="h-8"
          onClick={() => {
            onClose()
            onDone()
          }}
          data-testid="confirm-close"
        >
          Close
        </Button>
      </div>
    </ModalDialog>
  )
}
