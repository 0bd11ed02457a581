// Writes an addition into its tab, as one step of the editor's undo and of the page's.

import type { KubeObject } from '#engine/api/object'
import { groupBy } from '#engine/std/group-by'
import type { App, Offer, Plan } from '#manifest/additions/addition'
import { setDialog } from '../../commands/dialog-state'
import { notifyDone } from '../../commands/undo-history'
import { idOf } from '../../kinds/graph/node-id'
import { loadScheduleOf } from '../../session/engine/load-schedule'
import type { Session } from '../../session/owners/session'
import { announce } from '../../session/view/announce'
import { arrangementStore } from '../../session/view/arrangement-state'
import { notify } from '../../session/view/ui-state'
import { showFile } from '../edits/find-manifest'
import { type ManualReason, manualEdit } from '../edits/manual-edit'
import { enqueue, queueOf, replaceText } from '../edits/replace-text'
import { findTab, tabsStore, tabWithId } from '../tabs/tabs'
import { rangeOfLine } from '../text/text-editor'
import { addedLinesStore } from './added-state'
import type { ParsedFile } from './read-file'
import { undoAddition } from './undo-addition'

/** Returns false, after a notice, if the file can't be read. */
export function checkParses(session: Session, { name, error }: ParsedFile): boolean {
  if (!error) return true
  const line = error.range?.startLine
  const advice = line ? `Repair line ${line} of ${name} first.` : `Nothing was added to ${name}.`
  notify(session.page, `${advice} ${error.message}`, 'bad')
  if (line) void showFile(session, name).then((editor) => editor?.goTo(rangeOfLine(line)))
  return false
}

/** Returns the offer's plan as the cluster would accept it. If there is none, a notice says why. */
export async function acceptedPlan(
  { page }: Session,
  app: App,
  offer: Offer,
): Promise<Plan | undefined> {
  const plan = offer.plan()
  const tried = await queueOf(page).client.tryPlan(app, plan)
  if (tried && 'plan' in tried) return tried.plan
  const reason = tried
    ? `The cluster would refuse it: ${tried.refusal}`
    : "Kubarium couldn't check it in time. Try again."
  notify(page, `Didn't add ${plan.summary}. ${reason}`, 'bad')
  return undefined
}

/** Shows what to write by hand, where the manifest can't be edited. */
export async function showLinesToCopy(
  session: Session,
  plan: Plan,
  { objects, reason }: { readonly objects: readonly KubeObject[]; readonly reason: ManualReason },
): Promise<void> {
  const edits = [...groupBy(plan.fields, ({ object }) => idOf(objects[object]!))]
  const { advice, text } = await manualEdit(queueOf(session.page).client, reason, [
    ...edits.map(([id, fields]) => ({ id, fields })),
    { id: '', fields: [], objects: plan.objects },
  ])
  setDialog(session.page, { kind: 'lines-to-copy', title: `Add ${plan.summary}`, advice, text })
}

/** Has the worker compute the new text. The file stays as it is. */
export function startWriting({ page }: Session, { text, drafts }: ParsedFile, plan: Plan) {
  const places = [...plan.notes, ...plan.tabStops.flatMap((tabStop) => tabStop.places)]
  const locations = drafts.map(({ place }) => place!)
  return { places, writing: queueOf(page).client.write({ text, locations, plan, places }) }
}

/** `shownText` is the tab's text, if that has more than the file's: a word that is being completed. */
export function writeAddition(
  session: Session,
  file: ParsedFile,
  offer: Offer,
  shownText = file.text,
): Promise<void> {
  const { page } = session
  loadScheduleOf(page).hurry('editor')
  if (!checkParses(session, file)) return Promise.resolve()
  // The worker tries the addition while the page closes the menu.
  const trying = acceptedPlan(session, file.app, offer)
  return enqueue(page, async () => {
    const plan = await trying
    if (!plan) return
    const { places, writing } = startWriting(session, file, plan)
    const written = await writing
    if (!written || 'advice' in written)
      return showLinesToCopy(session, plan, { objects: file.app.file, reason: written ?? 'shared' })
    const change = { before: file.text, after: written.text, lines: written.lines }
    if (!(await replaceText(session, file.name, [shownText, written.text, written.lines]))) return
    const { id } = findTab(page, file.name)!
    if (file.text.trim() === '') {
      if (/^untitled(-\d+)?\.yaml$/.test(file.name))
        tabsStore(page).getState().rename(id, 'app.yaml')
      arrangementStore(page).getState().startPreview()
    }
    const found = new Map(places.map((place, at) => [place, written.places[at]]))
    const added = {
      tab: id,
      text: written.text,
      lines: written.lines,
      notes: plan.notes.flatMap((note) => {
        const line = found.get(note)?.line
        return line ? { line, text: note.text } : []
      }),
      tabStops: plan.tabStops.map((tabStop) =>
        tabStop.places.flatMap((one) => found.get(one)?.value ?? []),
      ),
      needsInput: plan.tabStops[0]?.isUnknown === true,
    }
    addedLinesStore(page).setState({ added })
    const { summary, warning = 'It takes effect at Apply.' } = plan
    notifyDone(session, {
      isEdit: true,
      text: `Added ${summary} in ${tabWithId(page, id)?.name}. ${warning}`,
      undo: { undoes: `take ${summary} back`, undo: () => undoAddition(session, id, change) },
    })
    announce(page, plan.notes.map(({ text }) => text).join('. '))
  })
}
