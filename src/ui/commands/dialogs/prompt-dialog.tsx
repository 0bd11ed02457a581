import { type FormEvent, type KeyboardEvent, type ReactNode, useEffect, useRef } from 'react'
import { Heading } from 'react-aria-components/Heading'
import { Button } from '../../base/controls/button'
import { ModalDialog } from '../../base/controls/modal-dialog'
import { usePage } from '../../session/owners/contexts'
import { setDialog } from '../dialog-state'

interface Props {
  readonly title: string
  readonly submitLabel: string
  readonly submitTestId?: string
  readonly danger?: boolean
  readonly disabled?: boolean
  readonly children: ReactNode
  /**
   * Called when the user confirms. Not called for Esc, Cancel or a click outside. Undefined if the
   * dialog only informs, in which case it has no Cancel button.
   */
  onSubmit?(): void
}

/**
 * A small modal form for an action. Enter submits it and Esc cancels it. With `danger`, the focus
 * starts on Cancel.
 */
export function PromptDialog({
  title,
  submitLabel,
  submitTestId,
  danger = false,
  disabled = false,
  children,
  onSubmit,
}: Props) {
  const page = usePage()
  const opener = useRef(document.activeElement)
  useEffect(
    () => () => {
      if (opener.current instanceof HTMLElement) opener.current.focus()
    },
    [],
  )
  const close = () => setDialog(page, undefined)
  const submit = (event: FormEvent) => {
    event.preventDefault()
    if (disabled) return
    close()
    onSubmit?.()
  }
  return (
    <ModalDialog
      boxClassName="max-h-[92vh] w-[min(440px*var(--type),94vw)] overflow-auto"
      onClose={close}
      role={danger ? 'alertdialog' : 'dialog'}
      className="enlarged p-5"
    >
      <form onSubmit={submit} onKeyDown={submitOnChoiceEnter} data-testid="action-dialog">
        <Heading slot="title" className="mb-3 text-lg font-semibold wrap-anywhere">
          {title}
        </Heading>
        {children}
        <div className="mt-5 flex flex-wrap justify-end gap-2">
          {onSubmit && (
            <Button
              // A stray Enter or Space must not confirm a loss.
              autoFocus={danger}
              onClick={close}
            >
              Cancel
            </Button>
          )}
          <Button
            type="submit"
            // Enter must close a dialog that only informs.
            autoFocus={!onSubmit}
            variant={danger ? 'danger' : 'primary'}
            disabled={disabled}
            data-testid={submitTestId}
          >
            {submitLabel}
          </Button>
        </div>
      </form>
    </ModalDialog>
  )
}

/** Submits the form on Enter in a radio group or a select. A text field does this natively. */
function submitOnChoiceEnter(event: KeyboardEvent<HTMLFormElement>): void {
  const { target } = event
  const isChoice = target instanceof Element && target.matches('select, [type="radio"]')
  if (event.key !== 'Enter' || !isChoice) return
  event.preventDefault()
  event.currentTarget.requestSubmit()
}
