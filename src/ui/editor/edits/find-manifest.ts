// Finds the file that has an object, among the editor's tabs and the files of their apps.
import type { ManifestClient } from '../../commands/manifest/manifest-client'
import { idOf } from '../../kinds/graph/node-id'
import type { Session } from '../../session/owners/session'
import { type Draft, editorLinkOf } from '../../session/work/editor-link'
import { sourceOf } from '../chart/chart-actions'
import { openChartFile } from '../chart/chart-tabs'
import { chartsStore } from '../chart/charts'
import { commandEditIn } from '../command-edits/command-edits'
import { readDrafts } from '../drafts/read-drafts'
import { kubectlNamespace } from '../run/kubectl-namespace'
import { editorAt } from '../shown-editor'
import type { Tab } from '../tabs/tab-storage'
import { activeTab, findTab, tabsStore } from '../tabs/tabs'
import type { TextEditor } from '../text/text-editor'
import { textKind } from '../text/text-kind'

interface File {
  readonly path: string
  readonly text: string
}

export interface FoundManifest {
  readonly file: File
  readonly draft: Draft
  /** The files that Apply sends together, including `file`. */
  readonly files: readonly File[]
}

export function draftsIn(session: Session, client: ManifestClient, { text }: File) {
  return readDrafts(text, { client, defaultNamespace: kubectlNamespace(session) })
}

/**
 * Searches for the object with an ID, in the active tab first. `client` has then parsed its file.
 * Undefined if no plain manifest has it.
 */
export async function findManifest(
  session: Session,
  client: ManifestClient,
  id: string,
): Promise<FoundManifest | undefined> {
  const state = tabsStore(session.page).getState()
  const name = id.slice(id.indexOf('/') + 1)
  // The picture shows the active tab's drafts, even if another tab has an object of the same name.
  const isDrawn = editorLinkOf(session)
    .drafts.get()
    .some(({ object }) => idOf(object) === id)
  const tabs = [activeTab(state), ...(isDrawn ? [] : state.tabs)]
  const units = new Set(tabs.map((tab) => tab.app ?? tab))
  for (const unit of units) {
    const files = await filesOf(session, unit)
    for (const file of files.filter(({ text }) => text.includes(name))) {
      const drafts = await draftsIn(session, client, file)
      const draft = drafts.findLast(({ object }) => idOf(object) === id)
      if (draft) return { file, draft, files }
    }
  }
  return undefined
}

/** Returns the manifests of a tab, or of the app in a directory. A kustomization has none. */
async function filesOf({ page, engine }: Session, unit: Tab | string): Promise<readonly File[]> {
  if (typeof unit !== 'string') {
    const isManifest = textKind(unit) === 'manifest' && !commandEditIn(page, unit.id)
    return isManifest ? [{ path: unit.name, text: unit.text }] : []
  }
  const found = await engine.lab.inspect({ kind: 'appManifests', ...sourceOf(page, unit) })
  return found?.kind === 'appManifests' && found.target.kind !== 'kustomization'
    ? found.sources
    : []
}

/** Shows a file in the editor. Undefined, after a notice, if it can't be opened. */
export async function showFile(session: Session, path: string): Promise<TextEditor | undefined> {
  const { page } = session
  if (!findTab(page, path))
    await openChartFile(session, chartsStore(page.run).getState().charts ?? [], path)
  const tab = findTab(page, path)
  return tab && editorAt(page, tab.id)
}
