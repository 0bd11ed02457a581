import { Check, Copy, Server } from 'lucide-react'
import { useState } from 'react'
import { Heading } from 'react-aria-components/Heading'
import type { Attachment } from '#engine/lab/host/attachment'
import { Button } from '../base/controls/button'
import { ModalDialog } from '../base/controls/modal-dialog'
import { copyText } from '../base/sharing/clipboard'
import { capitalize } from '../base/words'
import type { Review } from '../commands/review/review-state'
import { DryRunResult } from './dry-run-result'
import { Remark } from './remark'

interface Props {
  readonly review: Review
  readonly attachment: Attachment
}

/**
 * The dialog before a write to a real cluster. In read-only mode it offers the command to copy. With
 * writes allowed it also shows the server-side dry run, and then asks for confirmation.
 */
export default function ReviewDialog({ review, attachment }: Props) {
  const { verb, script, notes, problems, dryRun, confirm, cancel } = review
  const { allowsWrites } = attachment
  const isRefused = problems !== undefined && problems.length > 0
  const isDestructive = ['delete', 'drain', 'evict'].includes(verb)
  return (
    <ModalDialog
      boxClassName="flex max-h-[94vh] w-[min(860px,94vw)] flex-col overflow-hidden zoomed:max-h-none"
      onClose={cancel}
      role="alertdialog"
      className="flex min-h-0 flex-col"
      data-testid="review"
      data-state={stateOf(review, allowsWrites)}
    >
      <Header attachment={attachment} verb={verb} />
      <div className="min-h-0 overflow-auto">
        <div className="enlarged grid grid-cols-1 gap-3 px-5 py-4 text-[13px]">
          {!allowsWrites && !isRefused && (
            <p>
              This page is read-only, so nothing was changed. Run this in a terminal, or restart{' '}
              <code className="font-mono">npm run attach</code> with{' '}
              <code className="font-mono whitespace-nowrap">-- --allow-writes</code>.
            </p>
          )}
          {problems?.map((problem) => (
            <Remark key={problem} tone="error" text={problem} />
          ))}
          {problems?.length === 0 && (
            <>
              <Script script={script} isTall={!allowsWrites || !script.includes('\n')} />
              {notes.map((note) => (
                <Remark key={note.text} {...note} />
              ))}
            </>
          )}
          {dryRun && <DryRunResult dryRun={dryRun} />}
        </div>
      </div>
      <div className="enlarged flex shrink-0 items-center gap-2 border-t border-line px-5 py-3">
        <p role="status" className="min-w-0 flex-1 text-[13px]" data-testid="review-status">
          {statusOf(review, allowsWrites)}
        </p>
        <Button
          className="h-9 px-4"
          // A stray Enter must never confirm a write.
          autoFocus
          onClick={cancel}
          data-testid="review-cancel"
        >
          {allowsWrites ? 'Cancel' : 'Close'}
        </Button>
        {allowsWrites && (
          <Button
            className={`h-9 px-4 ${isDestructive ? 'btn-danger' : 'btn-primary'}`}
            disabled={!dryRun?.isConfirmable}
            onClick={confirm}
            data-testid="review-confirm"
          >
            Confirm {verb}
          </Button>
        )}
      </div>
    </ModalDialog>
  )
}

function stateOf({ problems, dryRun }: Review, allowsWrites: boolean): string {
  if (problems && problems.length > 0) return 'refused'
  if (problems && !allowsWrites) return 'read-only'
  if (!dryRun) return 'pending'
  if (dryRun.isConfirmable) return 'confirmable'
  const hasErrors = dryRun.error !== undefined || dryRun.changes.some(({ error }) => error)
  return hasErrors ? 'failed' : 'unchanged'
}

function statusOf(review: Review, allowsWrites: boolean): string {
  const isPartial = review.dryRun?.changes.some(({ waitsFor }) => waitsFor)
  const texts: { readonly [state: string]: string } = {
    refused: 'Nothing was changed.',
    pending: allowsWrites ? 'Running a server-side dry run…' : 'Checking the command…',
    confirmable: `${isPartial ? "The dry run couldn't check every object" : 'The dry run passed'}. Nothing has changed yet, and there is no Undo.`,
    failed: "The dry run failed, so this can't be confirmed. Nothing was changed.",
    unchanged: 'The dry run found nothing to change.',
  }
  return texts[stateOf(review, allowsWrites)] ?? ''
}

/** Names the context in the banner's color. It wraps, because cloud contexts differ at their end. */
function Header({ attachment, verb }: { readonly attachment: Attachment; readonly verb: string }) {
  const { context, server, allowsWrites } = attachment
  return (
    <div
      className={`enlarged flex shrink-0 items-center gap-3 px-5 py-3 text-on-accent ${allowsWrites ? 'bg-amber' : 'bg-accent'}`}
    >
      <Server size={24} aria-hidden className="shrink-0" />
      <div className="min-w-0 wrap-anywhere">
        <Heading slot="title" className="text-lg">
          {capitalize(verb)} on{' '}
          <strong className="font-bold" data-testid="review-context">
            {context}
          </strong>
        </Heading>
        <p className="text-[13px]">Real cluster at {server}</p>
      </div>
    </div>
  )
}

function Script({ script, isTall }: { readonly script: string; readonly isTall: boolean }) {
  const [isCopied, setIsCopied] = useState<boolean>()
  const Icon = isCopied ? Check : Copy
  return (
    <div>
      <div className="flex items-start gap-2">
        <section
          className={`min-w-0 flex-1 overflow-auto rounded-lg border border-line bg-page px-3 py-1.5 ${isTall ? 'max-h-72' : 'max-h-[74px]'}`}
          aria-label="Command"
          // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable
          tabIndex={0}
        >
          <pre
            className="font-mono text-[13px]/[20px] whitespace-pre-wrap wrap-anywhere"
            data-testid="review-command"
          >
            {script}
          </pre>
        </section>
        <Button
          icon={Icon}
          className="h-[34px] w-24 shrink-0 justify-center"
          onClick={() => void copyText(script).then(setIsCopied)}
          data-testid="review-copy"
        >
          {' '}
          <span aria-live="polite">{isCopied ? 'Copied' : 'Copy'}</span>
        </Button>
      </div>
      {isCopied === false && (
        <p role="alert" className="mt-1">
          The browser blocked copying. Select the command and copy it.
        </p>
      )}
    </div>
  )
}
