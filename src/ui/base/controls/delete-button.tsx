import { Trash2 } from 'lucide-react'
import type { MouseEvent } from 'react'
import { Button } from './button'

export interface Deletion {
  /** Whether the row asks for confirmation. It should then hide its other buttons. */
  readonly isConfirming: boolean
  onConfirming(isConfirming: boolean): void
  onDelete(): void
}

/**
 * A row's trash button, which asks before it deletes. One button asks and cancels, so that the focus
 * never starts on the one that deletes. `subject` completes the label "Delete …".
 */
export function DeleteButton(props: Deletion & { readonly subject: string }) {
  const { subject, isConfirming, onConfirming, onDelete } = props
  return (
    <>
      <span role="status" className="max-w-1/4 text-[13px] empty:-ml-2">
        {isConfirming && "This can't be undone."}
      </span>
      {isConfirming && (
        <Button variant="danger" aria-label={`Delete ${subject} for good`} onClick={onDelete}>
          Delete
        </Button>
      )}
      <Button
        className="px-2"
        aria-label={isConfirming ? undefined : `Delete ${subject}…`}
        onClick={() => onConfirming(!isConfirming)}
      >
        {isConfirming ? 'Cancel' : <Trash2 size={15} aria-hidden />}
      </Button>
    </>
  )
}

/**
 * A capturing click handler for a list whose rows can be deleted. The second click of a double click
 * would press the button that has just moved under the pointer.
 */
export function ignoreSecondClick(event: MouseEvent): void {
  if (event.detail > 1) event.stopPropagation()
}
