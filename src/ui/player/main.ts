// The player's entry. Everything else loads when the player first scrolls into view.

import { defaultSpec } from '#engine/lab/spec/spec'
import { type StartEngine, startEngine, startEngineLater } from '#hosts/worker/client'
import type { RecordedStory } from '#teaching/lessons/recorded-story'
import { trackModality } from '../base/input/modality'
import { waitForModuleDownloads } from '../base/loading/module-downloads'
import { showOutages } from '../base/loading/outage-notice'
import { supportTranslation } from '../base/translation/detect-translator'
import { correctZoomedRects } from '../base/zoomed-rects'
import { loadRecordedStory } from '../session/moments/built-moments'
import { parseAddress } from './address'
import { whenInView } from './in-view'
import type { Content } from './player'

declare global {
  interface Window {
    /** Defined by src/tools/plugins/engine-prefetch.ts. Undefined in the dev server. */
    prefetchEngine?(): void
  }
}

supportTranslation()
trackModality()
correctZoomedRects()
const root = document.getElementById('root')!
const address = parseAddress(location)
if (address.theme) document.documentElement.style.colorScheme = address.theme
showOutages('player')
addEventListener('hashchange', () => location.reload())

whenInView()
  // The frame is requested first, so that the stage's styles follow the theme's.
  .then(() => Promise.all([import('./player'), loadContent()]))
  .then(([{ renderPlayer }, content]) => renderPlayer(root, address, content))
  .catch((error) => {
    reportError(error)
    root.setAttribute('role', 'alert')
    root.textContent = `Kubarium couldn't start. ${error}`
  })

/** A story that has given up its engine starts no other until it is back in view. */
const startEngineInView: StartEngine = (spec, options = {}) =>
  startEngineLater(spec, () => options, whenInView())

function loadContent(): Promise<Content> {
  const [, storyId = ''] = /^#lesson=([\w-]+)(&step=1)?$/.exec(address.hash) ?? []
  const story = loadRecordedStory(storyId)
  // A recorded story and a new cluster are drawn without an engine, so the picture's code loads first.
  if (address.hash && !story) window.prefetchEngine?.()
  if (story) return loadStory(story)
  return /^#(lesson|example)/.test(address.hash) ? loadLesson() : loadRun()
}

async function loadStory(recorded: Promise<RecordedStory>): Promise<Content> {
  const [{ startLessonPlayer }, story] = await Promise.all([import('./lesson-player'), recorded])
  window.prefetchEngine?.()
  return {
    startEngine: startEngineInView,
    start: async (page) => startLessonPlayer(page, address.hash, story),
  }
}

async function loadLesson(): Promise<Content> {
  const [takeEngine, { startLessonPlayer }, linked] = await Promise.all([
    import('../lessons/homework/early-engine').then((code) => code.startEarlyEngine(address.hash)),
    import('./lesson-player'),
    import('./read-lesson').then(({ readLesson }) => readLesson(address.hash)),
  ])
  if ('error' in linked) takeEngine()
  return {
    startEngine: (spec, options) => takeEngine(spec) ?? startEngineInView(spec, options),
    start: async (page) => startLessonPlayer(page, address.hash, linked),
  }
}

async function loadRun(): Promise<Content> {
  const code = import('./run-player')
  const engine = address.hash ? undefined : await startEngineAfter(code)
  const { startRunPlayer } = await code
  return { startEngine, start: (page) => startRunPlayer(page, address.hash, engine) }
}

async function startEngineAfter(code: Promise<unknown>) {
  await waitForModuleDownloads(code)
  window.prefetchEngine?.()
  return startEngine(defaultSpec)
}
