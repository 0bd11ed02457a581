// Writes a workload's calls and behavior into its manifest, and finds the lines that calls came from.
import type { KubeObject } from '#engine/api/object'
import { callsAnnotation } from '#engine/lab/calls/annotation'
import { behaviorAnnotation } from '#engine/lab/calls/behavior'
import type { TextRange } from '#manifest/parse/parse-manifest'
import { isFocusedByPointer } from '../../base/input/modality'
import { setDialog } from '../../commands/dialog-state'
import { notifyDone } from '../../commands/undo-history'
import { behaviorAfter } from '../../kinds/graph/behavior-edit'
import { annotationAfter } from '../../kinds/graph/call-edit'
import { annotationPath, standInsOf } from '../../kinds/graph/calls'
import { plannedIndex } from '../../kinds/graph/planned-objects'
import { graphOf } from '../../kinds/graph/source'
import type { BehaviorEdit, CallEdit, CallOrigin } from '../../session/owners/features'
import type { Session } from '../../session/owners/session'
import { notify } from '../../session/view/ui-state'
import { editorLinkOf } from '../../session/work/editor-link'
import { focusEditor } from '../editor-commands'
import { activeTab, tabsStore } from '../tabs/tabs'
import { draftsIn, type FoundManifest, findManifest, showFile } from './find-manifest'
import { enqueue, queueOf, replaceText } from './replace-text'

type Edit = CallEdit | BehaviorEdit

export function editAnnotation(session: Session, edit: Edit): Promise<void> {
  return enqueue(session.page, () => writeAnnotation(session, edit))
}

export function findOrigin(session: Session, { id, path }: CallOrigin) {
  const { client } = queueOf(session.page)
  return enqueue(session.page, async () => {
    const { file, draft } = (await findManifest(session, client, id)) ?? {}
    if (!file || !draft?.place) return undefined
    const [range] = await client.locate([{ ...draft.place, path: [...draft.place.path, ...path] }])
    if (!range) return undefined
    const show = async () => {
      const editor = await showFile(session, file.path)
      // The editor is hidden until the next frame.
      requestAnimationFrame(() => editor?.goTo(range))
    }
    const text = quote(file.text, range)
    return { object: draft.object, file: file.path, line: range.startLine, text, show }
  })
}

const QUOTED_LINES_MAX = 3

function quote(text: string, { startLine }: TextRange): string {
  const lines = text.split(/\r?\n/).slice(startLine - 1, startLine - 1 + QUOTED_LINES_MAX)
  const indent = lines[0]!.search(/[^\s-]/)
  const end = lines.findIndex((line, at) => at > 0 && line.search(/\S/) <= indent)
  return (end < 0 ? lines : lines.slice(0, end)).map((line) => line.slice(indent)).join('\n')
}

async function writeAnnotation(session: Session, edit: Edit): Promise<void> {
  const { page } = session
  const { client } = queueOf(page)
  const { declared, objects } = graphOf(session)
  const node = declared.get().nodes.find(({ id }) => id === edit.from)
  const found = node?.release ? undefined : await findManifest(session, client, edit.from)
  // Another tab may have a different workload of the same name.
  const manifest = standInsOf(found?.draft.object).length > 0 ? found : undefined
  const index = plannedIndex(objects.get(), await plannedObjects(session, manifest))
  const workload = index.entries.get(edit.from)?.object
  if (!workload) return
  const [key, result] =
    'to' in edit
      ? [callsAnnotation, annotationAfter(workload, edit, index)]
      : [behaviorAnnotation, { value: behaviorAfter(workload, edit) }]
  if ('error' in result) return notify(page, result.error, 'bad')
  const { value } = result
  const path = annotationPath(workload, key)
  const written =
    manifest?.draft.place &&
    (await client.write({
      text: manifest.file.text,
      locations: [manifest.draft.place],
      plan: { fields: [{ object: 0, path, value }], objects: [] },
      places: [],
    }))
  if (!manifest || !written || 'advice' in written) {
    const isChart =
      node?.release || (node?.presence === 'draft' && activeTab(tabsStore(page).getState()).chart)
    const usual = manifest ? ADVICE.shared : isChart ? ADVICE.chart : ADVICE.other
    const advice = written && 'advice' in written ? written.advice : usual
    const keys = path.map((step, depth) => `${'  '.repeat(depth)}${step}:`)
    const text = `${keys.join('\n')} ${JSON.stringify(value)}\n`
    const title = `Annotate ${workload.metadata.name}`
    return setDialog(page, { kind: 'lines-to-copy', title, advice, text })
  }
  const { path: file, text: before } = manifest.file
  const after = written.text
  if (!(await replaceText(session, file, [before, after]))) return
  // The editor has taken the place of Details, whose form had the focus.
  if ('values' in edit && !isFocusedByPointer()) focusEditor(page)
  const undo = async () => {
    if (!(await enqueue(page, () => replaceText(session, file, [after, before])))) return
    notify(page, `Restored ${key} in ${file}.`)
  }
  const effect = node?.presence === 'live' ? effectOf(workload) : 'It takes effect at Apply.'
  const text = `${summaryOf(edit, workload)} ${effect}`
  notifyDone(session, { text, isEdit: true, undo: { undoes: `restore ${file}`, undo } })
}

const ADVICE = {
  chart:
    "A Helm chart renders this workload. Add this text to the chart's template, then install or upgrade.",
  shared: 'The manifest shares this part through a YAML anchor. Add this text yourself, and apply.',
  other:
    "Kubarium edits only plain manifests that are open and valid. Add this text to the workload's manifest or to an overlay's patch, and apply.",
}

/** Returns the objects that Apply would send. Without a manifest, they are the editor's drafts. */
async function plannedObjects(session: Session, manifest: FoundManifest | undefined) {
  const { client } = queueOf(session.page)
  const drafts = manifest ? [] : [...editorLinkOf(session).drafts.get()]
  for (const file of manifest?.files ?? []) drafts.push(...(await draftsIn(session, client, file)))
  return drafts.map(({ object }) => object)
}

function summaryOf(edit: Edit, { metadata }: KubeObject): string {
  if (!('to' in edit)) return `Changed the behavior of ${metadata.name}.`
  const { to, change } = edit
  const call = `the call from ${metadata.name} to ${to.name}`
  if (change === 'add') return `Added ${call}.`
  return change === 'remove' ? `Removed ${call}.` : `Made ${call} ${change}.`
}

function effectOf({ kind }: KubeObject): string {
  if (kind === 'Pod' || kind === 'Job')
    return `It takes effect once you delete the ${kind} and apply.`
  return ['Deployment', 'StatefulSet', 'DaemonSet'].includes(kind ?? '')
    ? 'It takes effect at Apply, which replaces the pods.'
    : 'It takes effect in the pods created after Apply.'
}
