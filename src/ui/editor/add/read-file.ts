// Turns the editor's files and the cluster into what the additions read.

import type { KubeObject } from '#engine/api/object'
import type { App } from '#manifest/additions/addition'
import { LIVE_KINDS } from '#manifest/additions/offers'
import type { ManifestError } from '#manifest/parse/parse-manifest'
import { stepFiles } from '#teaching/lessons/format/moves'
import { idOf } from '../../kinds/graph/node-id'
import { graphOf } from '../../kinds/graph/source'
import { reflectOtherKinds } from '../../session/objects/other-kinds'
import type { Session } from '../../session/owners/session'
import { perSession } from '../../session/owners/stores'
import { lessonStore } from '../../session/teaching/open-lesson'
import { type Draft, editorLinkOf } from '../../session/work/editor-link'
import { hasRemedies } from '../../session/work/has-remedies'
import { fileTabs } from '../command-edits/command-edits'
import { readDrafts } from '../drafts/read-drafts'
import { enqueue, queueOf } from '../edits/replace-text'
import { kubectlNamespace } from '../run/kubectl-namespace'
import { syntaxMessages } from '../run/objects'
import type { Tab } from '../tabs/tab-storage'
import { hasUserContent } from '../tabs/tabs'
import { textKind } from '../text/text-kind'

export interface NamedText {
  readonly name: string
  readonly text: string
}

interface Parsed {
  readonly drafts: readonly Draft[]
  /** The first error. It has no range if the text is too large, or the worker timed out. */
  readonly error: ManifestError | undefined
}

export interface ParsedFile extends NamedText, Parsed {
  /** `app.file` has the objects of `drafts`. */
  readonly app: App
}

/** Each file's latest text and objects, by name, so that a menu parses only what has changed. */
const parsedCacheOf = perSession(() => new Map<string, Parsed & { readonly key: string }>())

async function parse(session: Session, { name, text }: NamedText): Promise<Parsed> {
  const defaultNamespace = kubectlNamespace(session)
  const key = `${defaultNamespace} ${text}`
  const cached = parsedCacheOf(session).get(name)
  if (cached?.key === key) return cached
  return enqueue(session.page, async () => {
    const { client } = queueOf(session.page)
    const manifest = await client.parse(text)
    const reader = { parse: async () => manifest, locate: async () => [] }
    const drafts = await readDrafts(text, { client: reader, defaultNamespace })
    const [first] = await syntaxMessages(client, text, manifest.errors)
    const error = first && { message: first.text, range: first.range }
    const parsed = { key, drafts, error }
    // After a timeout, the next try may succeed.
    if (!error) parsedCacheOf(session).set(name, parsed)
    return parsed
  })
}

/** The tabs with manifests. An unedited example isn't part of the user's app. */
export const manifestTabs = ({ page }: Session): readonly Tab[] =>
  fileTabs(page).filter((tab) => textKind(tab) === 'manifest' && (hasUserContent(tab) || tab.app))

export async function readFile(session: Session, { name, text }: NamedText): Promise<ParsedFile> {
  reflectOtherKinds(session)
  const tabs = manifestTabs(session).filter((tab) => tab.name !== name)
  const [own, ...others] = await Promise.all(
    [{ name, text }, ...tabs].map((file) => parse(session, file)),
  )
  const { drafts, error } = own!
  // An app's files needn't have tabs.
  const ofApp = editorLinkOf(session)
    .drafts.get()
    .filter(({ file }) => file !== undefined && file !== name)
  const ofTabs = others.flatMap((other, at) => draftsInUse(session, tabs[at]!, other.drafts))
  const byId = new Map([...ofApp, ...ofTabs].map(({ object }) => [idOf(object), object]))
  for (const { object } of drafts) byId.delete(idOf(object))
  const otherFiles = [...byId.values()]
  const app = appOf(session, { file: drafts.map(({ object }) => object), otherFiles })
  return { name, text, drafts, error, app }
}

/**
 * Returns the objects of another tab that belong to the user's app. In a lesson, a tab that the lesson
 * didn't provide may be from an earlier attempt, so only its applied objects count.
 */
function draftsInUse(session: Session, tab: Tab, drafts: readonly Draft[]): readonly Draft[] {
  const { open } = lessonStore(session.page).getState()
  if (!open || open.lesson.steps.flatMap(stepFiles).some(({ name }) => name === tab.name))
    return drafts
  const applied = new Set(graphOf(session).objects.get().map(idOf))
  return drafts.filter(({ object }) => applied.has(idOf(object)))
}

export function appOf(session: Session, files: Pick<App, 'file' | 'otherFiles'>): App {
  const isRead = ({ kind = '' }: KubeObject) => LIVE_KINDS.includes(kind)
  const nodes = session.cluster.nodes.all().map((node) => ({ ...node, kind: 'Node' }))
  return {
    ...files,
    live: [...graphOf(session).objects.get().filter(isRead), ...nodes],
    defaultNamespace: kubectlNamespace(session),
    hasRemedies: hasRemedies(session),
  }
}
