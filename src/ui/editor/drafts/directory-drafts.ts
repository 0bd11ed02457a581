// The drafts of a whole app or chart. Only the active tab's drafts have lines.

import type { Session } from '../../session/owners/session'
import type { Draft } from '../../session/work/editor-link'
import { sourceOf } from '../chart/chart-actions'
import type { Tab } from '../tabs/tab-storage'

/** Reads the drafts of a text. Only the active tab's text keeps its drafts during a syntax error. */
type ReadText = (text: string, isActive: boolean) => Promise<readonly Draft[]>

/** Returns a reader that parses a file again only after it has changed. */
export function directoryDrafts(session: Session, read: ReadText) {
  const { lab } = session.engine
  /** The drafts without lines, by text. It holds the files of the latest read. */
  let draftsCache = new Map<string, readonly Draft[]>()
  const readAll = async (texts: readonly string[]) => {
    const next = new Map<string, readonly Draft[]>()
    for (const text of texts) {
      const drafts = draftsCache.get(text) ?? (await read(text, false))
      next.set(
        text,
        drafts.map(({ object, followsKubectl }) => ({ object, followsKubectl })),
      )
    }
    draftsCache = next
    return [...next.values()].flat()
  }
  /** Undefined unless the tab belongs to a chart or an app of this run. */
  return async ({ name, text, chart, app }: Tab): Promise<readonly Draft[] | undefined> => {
    if (chart) {
      const file = name.includes('/templates/') ? '' : name
      const preview = await lab.inspect({
        kind: 'chartPreview',
        ...sourceOf(session.page, chart),
        file,
      })
      // An installed chart's objects are live. Hooks and tests don't stay in the cluster.
      if (preview?.kind !== 'chartPreview' || preview.release?.isUpgrade) return []
      const documents = preview.rendered?.text.split(/^---\n/m) ?? []
      return readAll(documents.filter((document) => !document.includes('helm.sh/hook')))
    }
    const found = app
      ? await lab.inspect({ kind: 'appManifests', ...sourceOf(session.page, app) })
      : undefined
    if (found?.kind !== 'appManifests') return undefined
    if (found.built) return readAll(found.built.map((object) => JSON.stringify(object)))
    if (found.target.kind === 'kustomization') return []
    const others = found.sources.filter(({ path }) => path !== name)
    const own = others.length < found.sources.length ? await read(text, true) : []
    await readAll(others.map((source) => source.text))
    const inFile = (file: string, drafts: readonly Draft[] = []) =>
      drafts.map((one) => ({ ...one, file }))
    return [
      ...others.flatMap((one) => inFile(one.path, draftsCache.get(one.text))),
      ...inFile(name, own),
    ]
  }
}
