import { type RefObject, useEffect, useState } from 'react'
import { announce } from '../../base/announce'
import { useActionDialog } from '../../commands/dialog-state'
import { ManifestClient } from '../../commands/manifest/manifest-client'
import { useSession } from '../../session/session'
import { activeTab, useTabs } from '../tabs/tabs'
import { selectedSpan } from '../text/documents'
import type { TextEditor } from '../text/text-editor'
import { textKind } from '../text/text-kind'
import { buildImage, suggestedImageName } from './build'
import { type Doomed, foundObjects, whatGoes } from './deletion'
import type { Message } from './message'
import { readObjects } from './objects'
import { noteMessages, type Preview, submit, type Work } from './submit'
import { type Busy, type RunAction, useExclusiveRun } from './use-exclusive-run'
import { type Outcomes, type Settle, useOutcomes } from './use-outcomes'

type Task = Pick<Work, 'manifest' | 'objects' | 'deleted'> & { readonly tab: string }

interface Deletion extends Task {
  readonly doomed: readonly Doomed[]
}

export interface Runs {
  readonly client: ManifestClient
  readonly busy?: Busy
  readonly outcomes: Outcomes
  /** A delete that is waiting for the user's confirmation. Undefined if there is none. */
  readonly deletion?: Deletion
  /**
   * Starts an action on the active tab. For a Dockerfile, every action prompts for an image name
   * and builds the image.
   */
  start(action: RunAction): void
  format(): void
  confirmDeletion(): void
  dropDeletion(): void
  cancel(): void
  dismiss(tab: string): void
}

/**
 * Provides the editor's actions on the active tab (apply, dry run, delete, format) and their
 * results. Only one kubectl command or build runs at a time.
 */
export function useRuns(
  editor: RefObject<TextEditor | undefined>,
  onPreview: (previews: readonly Preview[]) => void,
): Runs {
  const session = useSession()
  const client = useManifestClient()
  const { busy, setBusy, alone, cancel } = useExclusiveRun()
  const [outcomes, settle] = useOutcomes(editor)
  const [deletion, setDeletion] = useState<Deletion>()

  const send = async (action: RunAction, { tab, ...work }: Task, signal: AbortSignal) => {
    const { text } = work.manifest
    const onProgress = progressOf(action, work)
    const run = { ...work, action, signal, onProgress }
    const { messages, previews, taken } = await submit(session, client, run)
    const found = action === 'apply' ? await client.notes(text, session.spec.provider) : undefined
    const notes = found ? noteMessages(found.notes, taken) : []
    settle(tab, [...messages, ...notes], action === 'dry-run' ? previews : [])
    const changes = previews.filter(({ verb }) => verb === 'created' || verb === 'configured')
    if (action === 'dry-run' && changes.length > 0) onPreview(previews)
  }

  const progressOf =
    (action: RunAction, { objects }: Pick<Work, 'objects'>) =>
    (done: number) =>
      setBusy({ action, done, total: objects.length })

  /** Dry-runs the delete and, if any of the objects exist, opens the confirmation dialog. */
  const preview = async (task: Task, signal: AbortSignal) => {
    const onProgress = progressOf('delete', task)
    const run = { ...task, action: 'delete-preview', signal, onProgress } as const
    const { messages, outcomes } = await submit(session, client, run)
    const deleted = await foundObjects(session, outcomes)
    if (signal.aborted || deleted.size === 0) return settle(task.tab, messages)
    setDeletion({ ...task, deleted, doomed: whatGoes(session, outcomes, deleted) })
  }

  const build = (image: string) => {
    void alone('build', async () => {
      const { tabs } = useTabs.getState()
      const tab = activeTab(useTabs.getState())
      settle(tab.id, [])
      settle(tab.id, await buildImage(session, image, { tab, tabs }))
    })
  }

  const start = (action: RunAction) => {
    const current = editor.current
    if (!current) return
    const shown = activeTab(useTabs.getState())
    if (textKind(shown) === 'dockerfile') {
      const ask = { kind: 'build-image', image: suggestedImageName(session), build } as const
      useActionDialog.getState().ask(ask)
      return
    }
    void alone(action, async (signal) => {
      const { id: tab, name } = shown
      settle(tab, [])
      const text = current.text()
      const reading = await readObjects(client, text, selectedSpan(text, current.selection()))
      if (!reading.ok) return settle(tab, reading.messages)
      const { objects, lines } = reading
      const task = { tab, objects, manifest: { name, text, lines } }
      await (action === 'delete' ? preview(task, signal) : send(action, task, signal))
    })
  }

  const confirmDeletion = () => {
    if (!deletion) return
    setDeletion(undefined)
    void alone('delete', (signal) => send('delete', deletion, signal))
  }

  return {
    client,
    busy,
    outcomes,
    deletion,
    start,
    format: () => void format(editor.current, client, settle),
    confirmDeletion,
    dropDeletion: () => setDeletion(undefined),
    cancel,
    dismiss: (tab) => settle(tab, []),
  }
}

function useManifestClient(): ManifestClient {
  const [client] = useState(() => new ManifestClient())
  useEffect(() => () => client.close(), [client])
  return client
}

async function format(
  editor: TextEditor | undefined,
  client: ManifestClient,
  settle: Settle,
): Promise<void> {
  if (!editor) return
  const tab = useTabs.getState().active
  const before = editor.text()
  if (textKind(activeTab(useTabs.getState())) !== 'manifest') {
    settle(tab, [{ tone: 'plain', text: 'Only manifests can be formatted.' }])
    return
  }
  const formatted = await client.format(before)
  if (!formatted.ok) {
    const faults = formatted.faults.map(
      ({ message, range }): Message => ({ tone: 'bad', text: message, range }),
    )
    settle(tab, [...faults, { tone: 'plain', text: "The manifest wasn't formatted." }])
  } else if (useTabs.getState().active === tab && editor.text() === before) {
    editor.replace(formatted.text)
    announce('Manifest formatted')
  }
}
