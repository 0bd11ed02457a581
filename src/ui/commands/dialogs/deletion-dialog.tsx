import type { DeletionQuestion } from '../dialog-state'
import { PromptDialog } from './prompt-dialog'

const LISTED_MAX = 40

/** Asks before a button deletes data, or all objects of a manifest, and says what is lost. */
export function DeletionDialog(props: DeletionQuestion & { run(): void }) {
  const { title, submitLabel, losses, text, targets, run } = props
  return (
    <PromptDialog
      title={title}
      submitLabel={submitLabel}
      submitTestId="confirm-delete"
      danger
      onSubmit={run}
    >
      <div className="space-y-3 text-sm wrap-anywhere">
        {losses.length > 0 && (
          <p className="font-medium" data-testid="data-loss">
            {losses.slice(0, LISTED_MAX).join(' ')}
            {losses.length > LISTED_MAX && ' More data is lost than fits here.'} You can't undo
            this.
          </p>
        )}
        {text && <p className="text-muted">{text}</p>}
        {targets && (
          <ul className="text-[13px]" data-testid="delete-preview">
            {targets.slice(0, LISTED_MAX).map(({ name, detail }) => (
              <li key={name} className="border-t border-line py-1.5 first:border-t-0">
                <span className="font-medium">{name}</span>
                {detail && <span className="block text-xs text-muted">{detail}</span>}
              </li>
            ))}
            {targets.length > LISTED_MAX && (
              <li className="py-1.5 text-muted">{targets.length - LISTED_MAX} more</li>
            )}
          </ul>
        )}
      </div>
    </PromptDialog>
  )
}
