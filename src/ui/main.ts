import type { Moment } from '#engine/lab/runs/moment'
import { type EngineClient, startEngine } from '#hosts/worker/client'
import type { PackagedLesson } from '#teaching/lessons/packaged-lesson'
import { privateScreenQuery, teacherFragmentPrefix } from '#teaching/live-class/teacher-link'
import { trackModality } from './base/input/modality'
import { waitForModuleDownloads } from './base/loading/module-downloads'
import { showOutages } from './base/loading/outage-notice'
import { isAttachUrl } from './base/modes/attach-mode'
import { studentScope } from './base/modes/class-mode'
import { takeTeacherSecret, teacherSecret } from './base/modes/class-secret'
import { isEmbedded } from './base/modes/embedded'
import { packagedLesson } from './base/modes/scorm-mode'
import { takeTabStudent } from './base/modes/tab-student'
import { randomUuid } from './base/random-uuid'
import { readSetting } from './base/saved-data'
import { supportTranslation } from './base/translation/detect-translator'
import { correctZoomedRects } from './base/zoomed-rects'
import { startEarlyEngine } from './lessons/homework/early-engine'
import { bootMomentFor, demoMoment } from './session/moments/built-moments'
import { isFirstVisit } from './session/runs/first-visit'
import type { RunStart } from './session/runs/run-start'
import { engineNameFor, freshRunStart, resolveRunStart } from './session/runs/tab-run'

const isTeacherLink = takeTeacherSecret()
supportTranslation()
trackModality()
correctZoomedRects()
const packaged = packagedLesson()

// If a file failed to load, `page-guard.js` may already have replaced the page with its message.
const root = document.getElementById('root')
if (root) startPage(root)

// A pasted link that differs only in its fragment doesn't load the page again.
addEventListener(
  'hashchange',
  () => location.hash.startsWith(teacherFragmentPrefix) && location.reload(),
)
if (!isAttachUrl()) addEventListener('hashchange', () => isAttachUrl() && location.reload())

function startPage(root: HTMLElement): void {
  if (!isEmbedded) showOutages(packaged ? 'package' : 'page')
  if (packaged) startPackage(root, packaged).catch(showLoadError)
  else if (isAttachUrl()) startAttached(root)
  else if (isEmbedded) import('./player/main').catch(showLoadError)
  else if (studentScope && takeTabStudent() !== studentScope)
    location.replace(`join${location.search}${location.hash}`)
  else if (teacherSecret() && (isTeacherLink || location.search === privateScreenQuery))
    startTeacher(root).catch(showLoadError)
  else if (/^#(lesson|workshop)=/.test(location.hash)) startLesson(root).catch(showLoadError)
  else startSimulator(root).catch(showLoadError)
}

/** Shows a real cluster. No engine starts, and no run is stored. */
function startAttached(root: HTMLElement): void {
  import('./app/attached/attached-page')
    .then(({ renderAttachedPage }) => renderAttachedPage(root))
    .catch(showLoadError)
}

/** The teacher's link opens the private screen if another window already has the class. */
async function startTeacher(root: HTMLElement): Promise<void> {
  const { isTaughtElsewhere } = await import('./app/class/private-channel')
  if (location.search !== privateScreenQuery && !(await isTaughtElsewhere()))
    return startSimulator(root)
  history.replaceState(history.state, '', privateScreenQuery)
  const { renderPrivateScreen } = await import('./app/class/private-screen')
  renderPrivateScreen(root)
}

async function startLesson(root: HTMLElement): Promise<void> {
  const name = randomUuid()
  const progress = readSetting('progress') as { readonly lessons?: object } | undefined
  const hasAttempt = (id: string) => Object.hasOwn(progress?.lessons ?? {}, id)
  const [takeEngine, { renderLessonPage }] = await Promise.all([
    startEarlyEngine(location.hash, { name, hasAttempt }),
    import('./app/lesson-page'),
  ])
  await renderLessonPage(root, { takeEngine, engineName: name })
}

/** Connects to the LMS first, because its student determines which stored data the page reads. */
async function startPackage(root: HTMLElement, lesson: PackagedLesson): Promise<void> {
  const lms = (await import('./lessons/scorm/lms')).connectToLms()
  const [{ openPackage }, { renderLessonPage }] = await Promise.all([
    import('./lessons/scorm/open-package'),
    import('./app/lesson-page'),
  ])
  await renderLessonPage(root, { open: (page) => openPackage(page, lesson, lms) })
}

async function startSimulator(root: HTMLElement): Promise<void> {
  const fresh = freshRunStart()
  // A link is about to replace or change the new cluster.
  const bootMoment = fresh && !location.hash ? bootMomentFor(fresh.spec) : undefined
  if (fresh && bootMoment) return startAtBootMoment(root, fresh, bootMoment)
  if (!location.hash) window.prefetchEngine?.()
  // Start the engine first: the cluster boots or replays in its worker while the page's code loads.
  const earlyEngine = fresh && startEngineFor(fresh)
  const pending = Promise.all([resolveRunStart(fresh), isFirstVisit()])
  const page = import('./app/page')
  const [start, isFirst] = await pending
  const engine = earlyEngine ?? startEngineFor(start)
  page
    .then(({ renderPage }) => renderPage(root, { ...start, isFirstVisit: isFirst }, engine))
    .catch((error) => showLoadError(error, engine))
}

/** Draws the booted cluster first, so its engine's script waits for the picture's code. */
async function startAtBootMoment(root: HTMLElement, fresh: RunStart, bootMoment: Moment) {
  const page = import('./app/page')
  const [resolved, isFirst] = await Promise.all([
    resolveRunStart(fresh),
    isFirstVisit(),
    waitForModuleDownloads(page),
  ])
  const demo = isFirst ? demoMoment() : undefined
  const start = {
    ...resolved,
    spec: (demo ?? bootMoment).spec,
    isFirstVisit: isFirst,
    bootMoment: demo ?? bootMoment,
    past: demo?.past,
  }
  window.prefetchEngine?.()
  // The browser creates a worker on this thread, so the first render would delay it.
  const engine = startEngineFor(start)
  const { preloadMachinesStage, renderPage } = await page
  await preloadMachinesStage()
  renderPage(root, start, engine)
}

function startEngineFor(start: RunStart): EngineClient {
  return startEngine(start.spec, { ...start, name: engineNameFor(start.id) })
}

/** Shows an error and a reload button when the page's code throws while it starts. */
function showLoadError(error: unknown, engine?: EngineClient): void {
  engine?.close()
  reportError(error)
  const reloadButton = document.createElement('button')
  reloadButton.className = 'btn'
  reloadButton.textContent = 'Load again'
  reloadButton.onclick = () => location.reload()
  root?.replaceChildren(`Kubarium couldn't start. ${error} `, reloadButton)
  root?.setAttribute('role', 'alert')
  root?.style.setProperty('padding', '24px')
}
