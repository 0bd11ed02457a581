import { Heading } from 'react-aria-components/Heading'
import { Button } from '../../base/controls/button'
import { ModalDialog } from '../../base/controls/modal-dialog'
import { formatKindCount } from '../../commands/objects/dependents'
import type { DeletionTarget } from './deletion'

interface Props {
  readonly targets: readonly DeletionTarget[]
  onConfirm(): void
  onDone(): void
}

const LISTED_MAX = 40

/** A confirmation dialog that lists the objects that Delete would remove, with their dependents. */
export default function DeleteDialog({ targets, onConfirm, onDone }: Props) {
  const existing = targets.filter((target) => target.exists)
  const missingCount = targets.length - existing.length
  const dependentCount = existing
    .flatMap((target) => target.dependents)
    .reduce((sum, { count }) => sum + count, 0)
  const objects = existing.length === 1 ? '1 object' : `${existing.length} objects`
  return (
    <ModalDialog
      boxClassName="flex max-h-[86vh] w-[min(480px,94vw)] flex-col zoomed:max-h-none"
      onClose={onDone}
      role="alertdialog"
      className="flex min-h-0 flex-col p-5"
    >
      <Heading slot="title" className="mb-1 text-base font-semibold">
        Delete {objects}?
      </Heading>
      <p className="text-[13px] text-muted">
        {dependentCount > 0 &&
          (existing.length === 1
            ? 'Objects it owns are deleted too. '
            : 'Objects they own are deleted too. ')}
        The manifest stays, so you can apply it again.
      </p>
      <ul className="my-3 min-h-0 overflow-auto text-[13px]" data-testid="delete-preview">
        {existing.slice(0, LISTED_MAX).map(({ name, dependents: owned }) => (
          <li key={name} className="border-t border-line py-1.5 first:border-t-0">
            <span className="font-medium">{name}</span>
            {owned.length > 0 && (
              <span className="block text-xs text-muted">
                and its {owned.map(formatKindCount).join(', ')}
              </span>
            )}
          </li>
        ))}
        {existing.length > LISTED_MAX && (
          <li className="py-1.5 text-muted">{existing.length - LISTED_MAX} more</li>
        )}
        {missingCount > 0 && (
          <li className="border-t border-line py-1.5 text-muted">
            {missingCount} {missingCount === 1 ? "object isn't" : "objects aren't"} in the cluster.
          </li>
        )}
      </ul>
      <div className="flex justify-end gap-2">
        <Button className="h-8" onClick={onDone}>
          Cancel
        </Button>
        <Button variant="danger" className="h-8" onClick={onConfirm} data-testid="confirm-delete">
          Delete {objects}
        </Button>
      </div>
    </ModalDialog>
  )
}
