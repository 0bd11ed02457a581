import { Code, Link, TriangleAlert } from 'lucide-react'
import { useEffect, useState } from 'react'
import { filesIn } from '#engine/lab/runs/run-contents'
import { Button } from '../../base/controls/button'
import { DialogFrame } from '../../base/controls/dialog-frame'
import { TextField } from '../../base/controls/fields'
import { Toggle } from '../../base/controls/toggle'
import { LoopbackWarning } from '../../base/modes/loopback-warning'
import { copyLink } from '../../base/sharing/copy-link'
import { UncopiedText } from '../../base/sharing/uncopied-text'
import { downloadRun } from '../../runs/run-files'
import { runLink } from '../../runs/run-link'
import { currentSharedPage } from '../../runs/shared-page'
import { usePage, useRun, useSession } from '../../session/owners/contexts'
import { SHARED_COPY_WARNING } from '../../session/runs/copy-record'
import { notify, openDialog } from '../../session/view/ui-state'

const TITLE = 'Share this cluster'

/** The dialog that copies a link or embed code for the cluster in its current state. */
export function ShareDialog() {
  const page = usePage()
  const session = useSession()
  const isCopy = useRun((run) => run.start.copy !== undefined)
  const [note, setNote] = useState('')
  const [isExercise, setExercise] = useState(false)
  /** The text that the browser refused to copy, shown for copying by hand. */
  const [uncopied, setUncopied] = useState<string>()
  const files = useSharedFiles()
  const close = () => openDialog(page, undefined)
  const share = async (form: 'link' | 'frame') => {
    const link = runLink(session, { note, isExercise })
    const hash = link.then(({ hash }) => hash)
    const outcome = await copyLink(hash, {
      frameTitle: form === 'frame' ? 'A Kubernetes cluster in Kubarium' : undefined,
      fileAdvice: 'To send a file, use Save this run.',
    })
    if (outcome.type === 'refused') return setUncopied(outcome.text)
    close()
    if (outcome.type === 'copied') return notify(page, outcome.notice, 'good')
    downloadRun((await link).file)
    notify(
      page,
      'This run is too long for a link, so it was saved as a file. Share the file instead.',
    )
  }
  // The form waits for the list of files, which would otherwise move the buttons during a click.
  if (files === 'loading')
    return (
      <DialogFrame title={TITLE} onClose={close}>
        <p role="status" className="text-sm text-muted">
          Looking for the files that the link will have…
        </p>
      </DialogFrame>
    )
  return (
    <DialogFrame title={TITLE} onClose={close}>
      <form
        className="grid gap-4 text-sm"
        data-testid="share"
        onSubmit={(event) => {
          event.preventDefault()
          share('link')
        }}
      >
        <p className="text-muted">
          Whoever opens the link gets this cluster as it is now, with all your commands and the
          values of your Secrets. Nothing is uploaded: it's all in the link.
        </p>
        {files !== 'failed' && <SharedFiles names={files} />}
        {isCopy && (
          <p
            role="note"
            data-testid="copy-warning"
            className="flex gap-2.5 rounded-lg bg-amber-soft p-3"
          >
            <TriangleAlert size={15} aria-hidden className="mt-0.5 shrink-0 text-amber" />
            {SHARED_COPY_WARNING} Share it only with people who may read them.
          </p>
        )}
        <LoopbackWarning />
        <TextField
          label="A task or note for them (optional)"
          value={note}
          hint="Example: Find out why web isn't reachable."
          onChange={setNote}
        />
        <Toggle isOn={isExercise} onChange={setExercise}>
          Exercise: opens paused, with causes and advice hidden
        </Toggle>
        {uncopied && <UncopiedText text={uncopied} />}
        <div className="flex flex-wrap justify-end gap-2">
          <Button
            title="Shows the cluster in an article or on a slide"
            onClick={() => share('frame')}
          >
            <Code size={15} aria-hidden /> Copy embed code
          </Button>
          <Button type="submit" variant="primary">
            <Link size={15} aria-hidden /> Copy link
          </Button>
        </div>
      </form>
    </DialogFrame>
  )
}

type FileNames = readonly string[] | 'loading' | 'failed'

/** Returns the names of the open tabs that a link shares, and of the files that its run has. */
function useSharedFiles(): FileNames {
  const { page, engine } = useSession()
  const [names, setNames] = useState<FileNames>('loading')
  useEffect(() => {
    const tabs = currentSharedPage(page, { note: '' }).texts.map(({ name }) => name)
    engine.lab.run().then(
      (run) => setNames([...new Set([...tabs, ...filesIn(run)])]),
      // A stopped engine can't make a link either.
      () => setNames('failed'),
    )
  }, [page, engine])
  return names
}

function SharedFiles({ names }: { readonly names: readonly string[] }) {
  if (names.length === 0) return <p data-testid="shared-files">The link has none of your files.</p>
  return (
    <div className="grid gap-1">
      <p>The link has the text of these files:</p>
      <p
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll a long list
        tabIndex={0}
        translate="no"
        data-testid="shared-files"
        className="max-h-24 overflow-auto font-mono text-[13px] wrap-anywhere"
      >
        {names.join(', ')}
      </p>
      <p className="text-muted">
        To leave out a tab of your own, close it. Its text stays if a command or a check has read
        it.
      </p>
    </div>
  )
}
