// Plays an example on a page of its own, in front of the user's.

import { findExample, loadExample } from '#teaching/lessons/examples/catalog'
import type { LessonFile } from '#teaching/lessons/format/lesson'
import { hasTrait } from '#teaching/lessons/format/lesson-traits'
import { solutionMoves } from '#teaching/lessons/format/moves'
import { parseLesson } from '#teaching/lessons/format/parse-lesson'
import { parseJson } from '#teaching/live-class/messages'
import { clickerMoveOf } from '../../base/input/clicker'
import { isInOverlay } from '../../base/input/shortcut-handler'
import { storageKey } from '../../base/saved-data'
import { sessionItems } from '../../base/session-items'
import { parseExampleLink } from '../../base/sharing/example-link'
import { shellStore } from '../../commands/shell/shell-state'
import { openExampleTab } from '../../editor/editor-commands'
import { keepEdits, provideVersion } from '../../editor/tabs/example-tabs'
import { findTab } from '../../editor/tabs/tabs'
import { filesAt } from '../../lessons/example/excerpt'
import { LessonPlayback, playbackStore } from '../../lessons/playback/lesson-playback'
import type { PlayedStep } from '../../lessons/playback/playback-state'
import { hasRun } from '../../lessons/presenter/slides'
import { countOf, fieldsOf } from '../../lessons/progress-format'
import type { ExampleRequest } from '../../session/owners/features'
import { Page } from '../../session/owners/page'
import type { Capability } from '../../session/owners/session'
import { perPage } from '../../session/owners/stores'
import { flushRun } from '../../session/runs/persist-run'
import {
  EXAMPLES_HIDDEN,
  exampleStore,
  hidesExamples,
  leaveExample,
  storedExampleText,
} from '../../session/teaching/open-example'
import {
  isExamRunning,
  type LessonSource,
  lessonStore,
  stepOf,
} from '../../session/teaching/open-lesson'
import { storyStore } from '../../session/teaching/story-state'
import { notify } from '../../session/view/ui-state'
import { commonFeatures } from '../common-features'

/** An example's cluster is never stored, copied or replaced, and its playback paces it. */
const NOT_IN_EXAMPLES: readonly Capability[] = ['runs', 'setup', 'lessons', 'transfer', 'pacing']

/** `playback` is undefined unless the page is an example's. */
export const playerOf = perPage((): { playback?: LessonPlayback } => ({}))

/** Resolves once the example is in view, or else has been cancelled or reported. */
export async function playExample(from: Page, request: ExampleRequest): Promise<void> {
  const { home } = from
  const store = exampleStore(home)
  const report = (text: string) => notify(store.getState().shown?.page ?? home, text, 'bad')
  const { open } = lessonStore(home).getState()
  if (open && isExamRunning(open)) return report("Examples don't play during an exam.")
  // The user's own text may play during a challenge, and so may what the teacher sends.
  if ('id' in request && hidesExamples(home)) return report(EXAMPLES_HIDDEN)
  const listed = 'id' in request ? findExample(request.id) : undefined
  if (listed?.script) return void openExampleTab(leaveExample(home), listed)
  const page = new Page({
    startEngine: home.startEngine,
    keyScope: home.keyScope,
    home,
    capabilities: { has: (capability) => !NOT_IN_EXAMPLES.includes(capability) },
    createFeatures: (page) => ({ ...commonFeatures(page), playExample: home.features.playExample }),
  })
  const cancel = () => {
    if (store.getState().opening === opening) store.setState({ opening: undefined })
    page.close()
  }
  const opening = { title: listed?.title ?? '', cancel }
  store.getState().opening?.cancel()
  store.setState({ opening })
  const started = start(page, request)
  bindClicker(page, started)
  const error = await started.catch(String)
  if (page.ended.aborted) return
  if (error === undefined) return show(page)
  cancel()
  report(error)
}

/** Sets the first step up. Returns why that failed, or undefined. */
async function start(page: Page, request: ExampleRequest): Promise<string | undefined> {
  const source = 'id' in request ? await loadExample(request.id) : request.source
  if (typeof source === 'string') return source
  const parsed = parseLesson(source.text)
  if (!parsed.ok) {
    const [{ line, message } = { line: 1, message: '' }] = parsed.problems
    return `This example has errors. Line ${line}: ${message}`
  }
  if (page.ended.aborted || !hasTrait(parsed.lesson, 'ownPage'))
    return "This lesson isn't an example."
  const { lesson } = parsed
  const playback = new LessonPlayback(page, { source, lesson })
  playback.onEnd = () => leaveExample(page)
  playerOf(page).playback = playback
  await playback.openStep(Math.min(request.step ?? 0, lesson.steps.length - 1))
  if (request.skipsIntro) playback.update({ slide: 'task' })
  const { error } = playbackStore(page).getState()
  return error && `The example didn't start. ${error}`
}

/** Puts the page in front, in place of any earlier example, and keeps the shared state in step with it. */
function show(page: Page): void {
  const { home } = page
  const store = exampleStore(home)
  const earlier = store.getState().shown?.page
  const predict = (answer: number | undefined) => {
    const { open } = playbackStore(page).getState()
    if (open && !hasRun(open) && open.answer !== answer) playerOf(page).playback?.update({ answer })
  }
  let files: readonly LessonFile[] = []
  const publish = (open: PlayedStep | undefined, before?: PlayedStep) => {
    store.setState({ shown: { page, step: open, predict } })
    // Retry discards the stuck step's cluster. The user's edit may be why its goals weren't met.
    if (!open && before?.isStuck) restoreTabs(page, files)
    if (!open || (open.status.step === before?.status.step && open.slide === before.slide)) return
    storeExample({ source: open.source, step: open.status.step })
    const earlierFiles = files
    files = filesAt(open.lesson, { step: open.status.step, hasRun: hasRun(open) })
    updateTabs(page, files, earlierFiles)
    if (open.slide === 'run' && before?.slide !== 'answer') reportEdits(page, open)
  }
  void flushRun(home)
  // Otherwise the user's terminal would take the focus when it comes back into view.
  shellStore(home.shown).setState({ takesFocus: false })
  // A step saves all tabs as files, so the editor must not begin with an unrelated manifest.
  page.editor.closeStarter()
  keepEdits(page)
  store.setState({ opening: undefined })
  earlier?.close()
  publish(playbackStore(page).getState().open)
  playbackStore(page).subscribe(({ open }, before) => {
    if (!page.ended.aborted) publish(open, before.open)
  })
  page.onClose(() => home.ended.aborted || storeExample(undefined))
  home.ended.addEventListener('abort', () => page.close(), { signal: page.ended })
  // A link to a lesson or a cluster is for the user's own page, which reads it once it is back.
  const onLink = () => location.hash && !parseExampleLink(location.hash) && leaveExample(page)
  addEventListener('hashchange', onLink, { signal: page.ended })
}

/** A file that the user has opened with Edit follows the example's own changes, also backward. */
function updateTabs(page: Page, files: readonly LessonFile[], before: readonly LessonFile[]): void {
  for (const { name, text } of files) {
    const isChanged = before.find((file) => file.name === name)?.text !== text
    if (isChanged && findTab(page, name)) provideVersion(page, name, text)
  }
}

/** Gives the open files the example's text again. An edited tab is kept under another name. */
function restoreTabs(page: Page, files: readonly LessonFile[]): void {
  for (const { name, text } of files) if (findTab(page, name)) page.editor.provideFile(name, text)
}

/** Warns if the step's commands read an edited file, because the example describes the original. */
function reportEdits(page: Page, open: PlayedStep): void {
  const words = solutionMoves(stepOf(open)).flatMap((move) =>
    move.type === 'script' ? move.text.split(/[\s=]+/) : [],
  )
  const edited = page.editor.userFiles().find(({ name }) => words.includes(name))
  if (!edited) return
  notify(page, `This step uses your edit of ${edited.name}. The example describes the original.`)
}

/** A press while the example starts counts too. Explain, the editor and dialogs keep these keys. */
function bindClicker(page: Page, started: Promise<unknown>): void {
  const onKeyDown = (event: KeyboardEvent) => {
    const direction = clickerMoveOf(event)
    if (!direction) return
    const { target } = event
    const { shown, opening } = exampleStore(page).getState()
    const isInEditor = target instanceof Element && target.closest('.monaco-editor') !== null
    if (shown?.page === page && (opening || isInEditor || storyStore(page).getState().request))
      return
    if (isInOverlay(target)) return
    event.preventDefault()
    event.stopImmediatePropagation()
    const move = () => playerOf(page).playback?.[direction]()
    if (!event.repeat) started.then(move, () => {})
  }
  addEventListener('keydown', onKeyDown, { capture: true, signal: page.ended })
}

function storeExample(record: { source: LessonSource; step: number } | undefined): void {
  try {
    if (record) sessionItems.setItem(storageKey('example'), JSON.stringify(record))
    else sessionItems.removeItem(storageKey('example'))
  } catch {
    // Storage is full or blocked, so a reload goes straight to the user's cluster.
  }
}

/** Plays the example that the tab showed before a reload, from the beginning of its step. */
export async function continueExample(page: Page): Promise<void> {
  const { source, step } = fieldsOf(parseJson(storedExampleText() ?? ''))
  const { id, text } = fieldsOf(source)
  storeExample(undefined)
  if (typeof id === 'string' && typeof text === 'string')
    await playExample(page, { source: { id, text }, step: countOf(step) })
}
