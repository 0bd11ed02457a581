import { Download } from 'lucide-react'
import { useEffect, useMemo, useState } from 'react'
import type { KubeObject } from '#engine/api/object'
import type { NamespaceChoice } from '#engine/import-export/copy/sources'
import { exportNotes } from '#engine/import-export/export/export-notes'
import { groupKindOf } from '#engine/import-export/manifests/group-kind'
import type { UserObjectsInspection } from '#engine/lab/runs/user-objects'
import { Button } from '../../base/controls/button'
import { DialogFrame } from '../../base/controls/dialog-frame'
import { ClipboardButton } from '../../base/sharing/clipboard-button'
import { downloadText } from '../../base/sharing/download'
import { formatCount } from '../../base/words'
import { YamlText } from '../../marks/yaml-text'
import { usePage, useRun, useSession } from '../../session/owners/contexts'
import type { Session } from '../../session/owners/session'
import { openDialog } from '../../session/view/ui-state'
import { ErrorNote } from '../error-note'
import { NamespacePicker } from '../namespace-picker'
import { NoteList } from '../note-list'
import { messageOf, TransferClient } from '../transfer-client'
import type { ExportedDocument } from '../worker-protocol'

const FILE_NAME = 'manifests.yaml'
const PREVIEW_LINES_MAX = 1000

const COPY_NOTE = {
  text: "Don't apply this file to the cluster that you copied. Its Secrets have dummy values, and other objects were changed to run here.",
  subjects: [],
}

interface Export extends Pick<UserObjectsInspection, 'changed' | 'ownImages'> {
  readonly documents: readonly ExportedDocument[]
}

async function computeExport({ engine }: Session, signal: AbortSignal): Promise<Export> {
  const client = new TransferClient(signal)
  const inspection = await engine.lab.inspect({ kind: 'userObjects' })
  if (inspection?.kind !== 'userObjects') throw new Error("the cluster didn't respond")
  const { objects, changed, ownImages } = inspection
  return { documents: await client.call('export', objects), changed, ownImages }
}

/** The dialog that writes the user's objects as manifests for a real cluster. */
export default function ExportDialog() {
  const page = usePage()
  const session = useSession()
  const [result, setResult] = useState<Export | string>()
  useEffect(() => {
    const closed = new AbortController()
    computeExport(session, closed.signal).then(setResult, (error) => setResult(messageOf(error)))
    return () => closed.abort()
  }, [session])
  const close = () => openDialog(page, undefined)
  const hasObjects = typeof result === 'object' && result.documents.length > 0
  return (
    <DialogFrame title="Export manifests" wide onClose={close}>
      <div className="grid gap-4 text-sm" data-testid="export-dialog">
        {result === undefined && <p role="status">Reading your objects…</p>}
        {typeof result === 'string' && <ErrorNote text={`Couldn't export because ${result}.`} />}
        {typeof result === 'object' && !hasObjects && (
          <p>You haven't created any objects yet. Apply a manifest, then export it here.</p>
        )}
        {hasObjects && <ExportForm {...result} />}
      </div>
    </DialogFrame>
  )
}

/** The namespace under which an object is listed. Empty for other cluster-scoped objects. */
function scopeOf(manifest: KubeObject): string {
  const { name, namespace = '' } = manifest.metadata
  return groupKindOf(manifest) === 'Namespace' ? name : namespace
}

function choicesOf(documents: readonly ExportedDocument[]): readonly NamespaceChoice[] {
  const scopes = documents.map(({ manifest }) => scopeOf(manifest))
  return [...new Set(scopes)].sort().map((name) => ({
    name,
    isSystem: false,
    count: scopes.filter((scope) => scope === name).length,
  }))
}

function ExportForm({ documents, changed, ownImages }: Export) {
  const choices = useMemo(() => choicesOf(documents), [documents])
  const [selected, setSelected] = useState<readonly string[]>(choices.map(({ name }) => name))
  const included = documents.filter(({ manifest }) => selected.includes(scopeOf(manifest)))
  const manifests = included.map(({ manifest }) => manifest)
  const isCopy = useRun((run) => run.start.copy !== undefined)
  const notes = [...(isCopy ? [COPY_NOTE] : []), ...exportNotes(manifests, { changed, ownImages })]
  const text = included.map(({ yaml }) => yaml).join('---\n')
  return (
    <>
      <p className="text-muted">
        The objects that you created, as they are now. Create them on a real cluster with{' '}
        <code className="font-mono text-xs whitespace-nowrap">kubectl apply -f {FILE_NAME}</code>.
      </p>
      <div className="grid gap-5 md:grid-cols-[minmax(0,2fr)_minmax(0,3fr)]">
        <div className="fit-dialog grid content-start gap-4 overflow-auto">
          <NamespacePicker choices={choices} selected={selected} onChange={setSelected} />
          <NoteList title="Before you apply" notes={notes} testId="export-notes" />
        </div>
        <Preview text={text} />
      </div>
      <div className="flex flex-wrap items-center gap-2">
        <span className="mr-auto text-muted">{formatCount(included.length, 'object')}</span>
        <ClipboardButton label="Copy" text={text} />
        <Button
          variant="primary"
          disabled={text === ''}
          onClick={() => downloadText(FILE_NAME, text, 'application/yaml')}
        >
          <Download size={15} aria-hidden /> Download
        </Button>
      </div>
    </>
  )
}

function Preview({ text }: { readonly text: string }) {
  const lines = text.split('\n')
  const hidden = lines.length - PREVIEW_LINES_MAX
  return (
    <section
      aria-label="Preview"
      // biome-ignore lint/a11y/noNoninteractiveTabindex: a long preview must scroll by keyboard
      tabIndex={0}
      data-testid="export-preview"
      className="fit-dialog overflow-auto rounded-lg border border-line bg-stage p-3 font-mono text-xs whitespace-pre"
    >
      <YamlText text={lines.slice(0, PREVIEW_LINES_MAX).join('\n')} />
      {text === '' && <p className="font-sans text-sm text-muted">Select a namespace.</p>}
      {hidden > 0 && (
        <p className="mt-2 font-sans text-sm text-muted">
          The file has {formatCount(hidden, 'more line')}.
        </p>
      )}
    </section>
  )
}
