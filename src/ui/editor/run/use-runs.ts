import { type RefObject, useEffect, useEffectEvent, useState } from 'react'
import type { Note } from '#manifest/notes/find-notes'
import { small } from '../../base/window-width'
import { setDialog } from '../../commands/dialog-state'
import { ManifestClient } from '../../commands/manifest/manifest-client'
import { explainNextInput } from '../../commands/story'
import { DATA_IS_GONE, outdateUndo } from '../../commands/undo-history'
import { supports } from '../../session/capabilities'
import { loadScheduleOf } from '../../session/engine/load-schedule'
import { usePage, useSession } from '../../session/owners/contexts'
import type { Page } from '../../session/owners/page'
import { type Session, timeOf } from '../../session/owners/session'
import { storyStore } from '../../session/teaching/story-state'
import { announce } from '../../session/view/announce'
import { notify } from '../../session/view/ui-state'
import { viewStore } from '../../session/view/view-settings'
import { editorLinkOf } from '../../session/work/editor-link'
import { lastApplyOf } from '../../session/work/last-apply'
import { appliedTextStore, applyCountStore } from '../../session/work/latest-action'
import { appOf, chartsStore } from '../chart/charts'
import { controllerNames, isScriptName } from '../controller/names'
import { manifestNotes } from '../notes/manifest-notes'
import type { ReviewContext } from '../repair/review-refusals'
import type { Tab } from '../tabs/tab-storage'
import { activeTab, tabsStore } from '../tabs/tabs'
import { selectedSpan } from '../text/documents'
import type { TextEditor } from '../text/text-editor'
import { KIND_NEEDS, textKind } from '../text/text-kind'
import { buildImage, suggestedImageName } from './build'
import { visitExample } from './example-visitors'
import { openLessonTab, testLessonTab } from './lesson'
import { type EditorMessage, needsAttention } from './message'
import { parseManifestObjects, syntaxMessages } from './objects'
import {
  type ApplyPlan,
  noteMessages,
  type Preview,
  type Submission,
  type SubmitOptions,
  submit,
} from './submit'
import { type Busy, type RunAction, useExclusiveRun } from './use-exclusive-run'
import { type Outcomes, outcomeKeyOf, type SetOutcome, useOutcomes } from './use-outcomes'

interface ActionInput
  extends ApplyPlan,
    Pick<SubmitOptions, 'deleted' | 'isStepByStep' | 'whyFinal' | 'startedAt'> {
  /** The key of the action's outcome. */
  readonly tab: string
  /** The name of the tab, or the directory of its app. */
  readonly name: string
}

export interface Runs {
  readonly client: ManifestClient
  readonly busy?: Busy
  readonly outcomes: Outcomes
  /**
   * Starts an action on the active tab. For a Dockerfile, every action prompts for an image name
   * and builds the image. For a lesson, it runs the bot. A script runs as a controller.
   * With `follow`, the clock pauses and Explain opens on the action. `recreate` is the API path of
   * an object to delete first.
   */
  start(
    action: RunAction,
    options?: { readonly follow?: boolean; readonly recreate?: string },
  ): void
  format(): void
  openLesson(): void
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
  const page = usePage()
  const session = useSession()
  const client = useManifestClient()
  const { busy, setBusy, runExclusive, cancel } = useExclusiveRun()
  const [outcomes, setOutcome] = useOutcomes(editor)

  // A remedy applies again in the terminal, which outdates the editor's errors.
  const clearOutdated = useEffectEvent(() => {
    if (!busy) setOutcome(outcomeKeyOf(activeTab(tabsStore(page).getState())), [])
  })
  useEffect(() => lastApplyOf(session).subscribe(clearOutdated), [session])

  const send = async (action: RunAction, input: ActionInput, signal: AbortSignal) => {
    const { applying } = editorLinkOf(session)
    applying.set(action === 'apply' ? input.objects.map(({ value }) => value) : [])
    await sendAndReport(action, input, signal).finally(() => applying.set([]))
  }

  const sendAndReport = async (action: RunAction, input: ActionInput, signal: AbortSignal) => {
    const { tab, ...work } = input
    const onProgress = progressOf(action, work)
    const run = { ...work, action, signal, onProgress }
    const { previews, accepted, outcomes, ...submitted } = await submit(session, run)
    const messages = await reviewed({ session, client }, work, submitted.messages)
    if (action === 'apply') void visitExample(session, tab, outcomes)
    const notes = action === 'apply' ? noteMessages(await notesOn(work, accepted)) : []
    const failure = action === 'apply' ? failureText(messages, { ...work, accepted }) : undefined
    setOutcome(tab, [...messages, ...notes], action === 'dry-run' ? { previews } : { failure })
    if (failure && !viewStore(page).getState().editorOpen) notify(page, failure, 'bad')
    if (action === 'apply' && accepted.length > 0 && !needsAttention([...messages, ...notes]))
      uncoverStage(page)
    const changes = previews.filter(({ verb }) => verb === 'created' || verb === 'configured')
    if (action === 'dry-run' && changes.length > 0) onPreview(previews)
    if (work.isStepByStep) await closeEmptyStory(session, failure !== undefined)
  }

  /** A repeated key may be why its object was refused. Other notes are about stored fields. */
  const notesOn = async ({ sources }: ApplyPlan, accepted: ApplyPlan['objects']) => {
    const all: Note[] = []
    for (const { path: file, text } of sources) {
      const { notes } = await manifestNotes(session, client, text)
      const isAccepted = ({ document }: Note) =>
        accepted.some((object) => object.file === file && object.document === document)
      for (const note of notes.filter((one) => one.fact === 'is repeated' || isAccepted(one))) {
        all.push({ ...note, range: Object.assign({ file }, note.range) })
      }
    }
    return all
  }

  /** Acts on the whole app of a tab, unless the user has selected some of the tab's documents. */
  const planOf = async (
    tab: Tab,
  ): Promise<ApplyPlan | { readonly messages: readonly EditorMessage[] }> => {
    const text = editor.current?.text() ?? tab.text
    const span = selectedSpan(text, editor.current?.selection())
    const app = appOf(chartsStore(page.run).getState(), tab.app)
    if (app && !span) {
      // The panel has no room for the file tree beside the text and the results.
      chartsStore(page.run).setState({ section: 'rendered' })
      return (await import('../app/read-app')).readApp(session, client, app.path)
    }
    const parsed = await parseManifestObjects(client, text, span)
    if (!parsed.ok) return parsed
    const { objects, lines } = parsed
    const locate: ApplyPlan['locate'] = (fields) => client.locate(fields)
    return { objects, manifest: { name: tab.name, text, lines }, sources: [{ text }], locate }
  }

  const progressOf =
    (action: RunAction, { objects }: Pick<SubmitOptions, 'objects'>) =>
    (done: number) =>
      setBusy({ action, done, total: objects.length })

  /** Dry-runs the delete and, if any of the objects exist, deletes them once the user confirms. */
  const confirmAndDelete = async (input: ActionInput, signal: AbortSignal) => {
    const { confirmDeletion, fetchLiveObjects } = await import('./deletion')
    const onProgress = progressOf('delete', input)
    const run = { ...input, action: 'delete-preview', signal, onProgress } as const
    const { messages, outcomes } = await submit(session, run)
    const deleted = await fetchLiveObjects(session, outcomes)
    if (signal.aborted || deleted.size === 0) return setOutcome(input.tab, messages)
    const consent = await confirmDeletion(session, outcomes, deleted)
    if (consent === 'declined' || signal.aborted) return
    const whyFinal = consent === 'confirmed' ? DATA_IS_GONE : undefined
    await send('delete', { ...input, deleted, whyFinal }, signal)
  }

  /** Applies, unless the user declines a loss of data. First deletes the object at the path `recreate`. */
  const apply = async (input: ActionInput, signal: AbortSignal, recreate?: string) => {
    const { persistentVolumeClaims, persistentVolumes } = session.cluster
    const hasDisks = persistentVolumeClaims.all()[0] ?? persistentVolumes.all()[0]
    const consent =
      hasDisks &&
      (await (await import('./deletion')).confirmApply(session, input.objects, recreate))
    if (consent === 'declined' || signal.aborted) return
    let whyFinal = consent === 'confirmed' ? DATA_IS_GONE : undefined
    const startedAt = timeOf(session)
    if (recreate) {
      const { deleteBeforeApply } = await import('./recreation')
      const onProgress = progressOf('apply', input)
      const deletion = await deleteBeforeApply(session, recreate, { ...input, signal, onProgress })
      if (!('deleted' in deletion)) {
        const { messages } = deletion
        return (
          messages && setOutcome(input.tab, messages, { failure: failureText(messages, input) })
        )
      }
      whyFinal = `Undo can't restore the old ${deletion.deleted}.`
      setOutcome(input.tab, [])
    }
    await editorLinkOf(session).makeRoom.get()?.(input.objects.map(({ value }) => value))
    // The removal of the demo can outlast the schedule's pause, so the pause starts again.
    loadScheduleOf(page).noteInput()
    if (input.isStepByStep) await explainNextInput(session)
    await send('apply', { ...input, whyFinal, ...(recreate && { startedAt }) }, signal)
  }

  const build = (image: string) => {
    void runExclusive('build', async () => {
      const { tabs } = tabsStore(page).getState()
      const tab = activeTab(tabsStore(page).getState())
      setOutcome(tab.id, [])
      setOutcome(tab.id, await buildImage(session, image, { tab, tabs }))
    })
  }

  const testLesson = ({ id, text }: Tab) => {
    void runExclusive('test-lesson', async (signal) => {
      const onProgress = (done: number, total: number) =>
        setBusy({ action: 'test-lesson', done, total })
      setOutcome(id, [])
      setOutcome(id, await testLessonTab(page, text, signal, onProgress))
    })
  }

  const runScript = ({ id, name }: Tab) => {
    if (!isScriptName(name)) tabsStore(page).getState().rename(id, controllerNames(name).file)
    const tab = activeTab(tabsStore(page).getState())
    void runExclusive('apply', async (signal) => {
      setOutcome(id, [])
      try {
        const { runController } = await import('../controller/run-controller')
        setOutcome(id, await runController({ session, client, signal, setOutcome }, tab))
      } catch (error) {
        const text = `Couldn't write ${controllerNames(tab.name).manifest}: ${error}`
        setOutcome(id, [{ tone: 'bad', text }])
      }
    })
  }

  const start: Runs['start'] = (action, { follow = false, recreate } = {}) => {
    const currentTab = activeTab(tabsStore(page).getState())
    if (!supports(session, KIND_NEEDS[textKind(currentTab)])) return
    if (action === 'apply') {
      applyCountStore(session).setState((count) => count + 1)
      appliedTextStore(session).setState(currentTab.text, true)
      outdateUndo(session)
    }
    const { chart } = currentTab
    if (chart && action === 'apply') {
      void import('../chart/chart-actions').then(({ installChart }) => installChart(session, chart))
    }
    if (chart) return
    if (textKind(currentTab) === 'lesson') return testLesson(currentTab)
    if (textKind(currentTab) === 'script') {
      if (action === 'apply' && !follow) return runScript(currentTab)
      return setOutcome(currentTab.id, [{ tone: 'plain', text: "Show a manifest's tab first." }])
    }
    if (textKind(currentTab) === 'dockerfile') {
      const dialog = { kind: 'build-image', image: suggestedImageName(session), build } as const
      setDialog(page, dialog)
      return
    }
    void runExclusive(action, async (signal) => {
      const tab = outcomeKeyOf(currentTab)
      // The refusal and its button stay if the user declines to delete the object.
      if (!recreate) setOutcome(tab, [])
      const plan = await planOf(currentTab)
      const name = currentTab.app ?? currentTab.name
      if ('messages' in plan) {
        const failure = action === 'apply' ? failureText(plan.messages, { name }) : undefined
        return setOutcome(tab, plan.messages, { failure })
      }
      const input = { ...plan, tab, name, isStepByStep: follow }
      if (action === 'apply') return apply(input, signal, recreate)
      const asksFirst = action === 'delete' && supports(session, 'directWrites')
      await (asksFirst ? confirmAndDelete(input, signal) : send(action, input, signal))
    })
  }

  return {
    client,
    busy,
    outcomes,
    start,
    format: () => void format(page, editor.current, client, setOutcome),
    openLesson: () => void openLesson(page, setOutcome),
    cancel,
    dismiss: (tab) => setOutcome(tab, []),
  }
}

async function openLesson(page: Page, setOutcome: SetOutcome): Promise<void> {
  const { id, text } = activeTab(tabsStore(page).getState())
  setOutcome(id, await openLessonTab(page, text))
}

async function reviewed(
  context: ReviewContext,
  { sources }: ApplyPlan,
  messages: readonly EditorMessage[],
) {
  if (!messages.some(({ bareText }) => bareText)) return messages
  return (await import('../repair/review-refusals')).reviewRefusals(context, sources, messages)
}

/** Closes the editor in a small window, where it covers the stage. */
function uncoverStage(page: Page): void {
  if (small.matches()) viewStore(page).getState().set({ editorOpen: false })
}

/** Sums up an Apply for the narrator. Undefined if it had no error. */
function failureText(
  messages: readonly EditorMessage[],
  {
    name,
    objects = [],
    accepted = [],
  }: Pick<ActionInput, 'name'> & Partial<ApplyPlan & Submission>,
): string | undefined {
  if (!messages.some(({ tone }) => tone === 'bad')) return undefined
  // kubectl stops at some errors, so an object can be left out without an error of its own.
  const total = new Set(objects).size
  const isPartial = accepted.length > 0 && accepted.length < total
  const share = isPartial ? `${total - accepted.length} of ${total} objects in ` : ''
  return `Apply failed for ${share}${name}.`
}

/** Closes Explain if its story has no rows, because no write reached the API server. */
async function closeEmptyStory(session: Session, hasFailed: boolean): Promise<void> {
  const { page } = session
  const { request, close } = storyStore(page).getState()
  const story = request && (await session.engine.lab.story(request).catch(() => undefined))
  if (session.ended.aborted || !request || story?.rows.length) return
  if (!hasFailed)
    notify(page, "Nothing changed, so there's nothing to explain. Edit the manifest first.")
  close()
}

function useManifestClient(): ManifestClient {
  const [client] = useState(() => new ManifestClient())
  useEffect(() => () => client.close(), [client])
  return client
}

async function format(
  page: Page,
  editor: TextEditor | undefined,
  client: ManifestClient,
  setOutcome: SetOutcome,
): Promise<void> {
  if (!editor) return
  const { active } = tabsStore(page).getState()
  const tab = outcomeKeyOf(activeTab(tabsStore(page).getState()))
  const before = editor.text()
  if (textKind(activeTab(tabsStore(page).getState())) !== 'manifest') {
    setOutcome(tab, [{ tone: 'plain', text: 'Only manifests can be formatted.' }])
    return
  }
  const formatted = await client.format(before)
  if (!formatted.ok) {
    const errors = await syntaxMessages(client, before, formatted.errors)
    setOutcome(tab, [...errors, { tone: 'plain', text: "The manifest wasn't formatted." }])
  } else if (tabsStore(page).getState().active === active && editor.text() === before) {
    editor.replace(formatted.text)
    announce(page, 'Manifest formatted')
  }
}
