import { FolderOpen } from 'lucide-react'
import { Fragment, useMemo, useRef } from 'react'
import type { CopyPlan } from '#engine/import-export/copy/plan'
import { dumpCommand } from '#engine/import-export/copy/sources'
import { Button } from '../../base/controls/button'
import { DialogFrame } from '../../base/controls/dialog-frame'
import { ClipboardButton } from '../../base/sharing/clipboard-button'
import { usePage, useSession } from '../../session/owners/contexts'
import type { Page } from '../../session/owners/page'
import { openDialog } from '../../session/view/ui-state'
import { messageOf } from '../transfer-client'
import { CopyForm, type SourceReader } from './copy-form'
import { chosenFilesStore, copyBuildStore, type SourceFile } from './copy-state'

/** The limit for all files together. A browser's strings can't be much longer. */
const SOURCE_MEGABYTES_MAX = 400
const NAMED_FILES_MAX = 3

function fileReader(files: readonly SourceFile[]): SourceReader {
  return async ({ client, onProgress }) => {
    const total = files.reduce((sum, { size }) => sum + size, 0)
    if (total > SOURCE_MEGABYTES_MAX * 1024 * 1024) {
      throw new Error(`The limit is ${SOURCE_MEGABYTES_MAX} MB. Save fewer namespaces.`)
    }
    let done = 0
    for (const file of files) {
      const report = (fraction: number) =>
        onProgress({
          label: `Reading ${file.name}…`,
          fraction: (done + fraction * file.size) / (total || 1),
        })
      report(0)
      try {
        await client.call('addFile', await file.arrayBuffer(), report)
      } catch (error) {
        throw new Error(`Couldn't read ${file.name} because ${messageOf(error)}.`)
      }
      done += file.size
    }
    return async () => []
  }
}

function namesOf(files: readonly SourceFile[]): string {
  if (files.length > NAMED_FILES_MAX) return `${files.length} files`
  return files.map(({ name }) => name).join(', ')
}

function close(page: Page): void {
  chosenFilesStore(page.shown).setState({}, true)
  openDialog(page, undefined)
}

/** The dialog that copies a real cluster from the files that kubectl saved. */
export default function FileCopyDialog() {
  const page = usePage()
  const session = useSession()
  const { files, openInEditor } = chosenFilesStore.use()
  const read = useMemo(() => files && fileReader(files), [files])
  const source = namesOf(files ?? [])
  const renderStart = (plan: CopyPlan | undefined) => (
    <Button
      variant="primary"
      data-testid="copy-start"
      disabled={!plan}
      onClick={() => {
        close(page)
        copyBuildStore(session).setState({ request: plan && { plan, source } })
      }}
    >
      Start copy
    </Button>
  )
  return (
    <DialogFrame title="Copy a real cluster" wide onClose={() => close(page)}>
      <div className="grid gap-4 text-sm" data-testid="copy-dialog">
        {read ? (
          <>
            <p className="text-muted wrap-anywhere">
              The copy of <strong>{source}</strong> starts as a new run. Your current run stays
              under Runs.
            </p>
            <CopyForm read={read} renderStart={renderStart}>
              <Button className="mr-auto" onClick={() => close(page)}>
                Cancel
              </Button>
              {openInEditor && (
                <Button
                  onClick={() => {
                    close(page)
                    openInEditor()
                  }}
                >
                  Open in editor
                </Button>
              )}
              <FilePicker className="btn" />
            </CopyForm>
          </>
        ) : (
          <Instructions />
        )}
      </div>
    </DialogFrame>
  )
}

function Instructions() {
  return (
    <>
      <p>
        Try a zone outage or a drain on a simulated copy of your cluster. First, save its objects
        with kubectl:
      </p>
      <code
        data-testid="copy-command"
        className="rounded-lg border border-line bg-stage p-3 font-mono text-xs wrap-anywhere select-all"
      >
        {dumpCommand.split(/(?<=,)/).map((part) => (
          <Fragment key={part}>
            {part}
            <wbr />
          </Fragment>
        ))}
      </code>
      <p className="text-muted">
        Then choose the file, or drop it on this page. Nothing is uploaded. The command leaves out
        Secrets, and the copy gives them dummy values. With{' '}
        <code className="font-mono text-xs">npm run attach</code> you need no file.
      </p>
      <div className="flex flex-wrap items-center gap-2">
        <FilePicker className="btn btn-primary" />
        <ClipboardButton label="Copy command" text={dumpCommand} />
      </div>
    </>
  )
}

function FilePicker({ className }: { readonly className: string }) {
  const session = useSession()
  const input = useRef<HTMLInputElement>(null)
  return (
    <>
      <button type="button" className={className} onClick={() => input.current?.click()}>
        <FolderOpen size={15} aria-hidden /> Choose files…
      </button>
      <input
        ref={input}
        type="file"
        multiple
        hidden
        data-testid="copy-files"
        onChange={({ target }) => {
          const files = [...(target.files ?? [])]
          // Clear the input, so that choosing the same file again reads it again.
          target.value = ''
          if (files.length > 0) chosenFilesStore(session).setState({ files }, true)
        }}
      />
    </>
  )
}
