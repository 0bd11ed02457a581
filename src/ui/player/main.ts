// The player's entry. Everything else loads when the player first scrolls into view.
import { startEngine } from '../../hosts/engine/client'
import { defaultSpec } from '../../lab/spec'
import { trackModality } from '../base/modality'
import { waitForModuleDownloads } from '../base/module-downloads'
import { showOutages } from '../base/outage-notice'
import { supportTranslation } from '../base/translation/detect-translator'
import { correctZoomedRects } from '../base/zoomed-rects'
import type { TakeEngine } from '../lessons/class/early-engine'
import { parseAddress } from './address'
import { isInView, subscribeToView } from './in-view'
import type { Content } from './player'

declare global {
  interface Window {
    /** Defined by src/tools/engine-prefetch.ts. Undefined in the dev server. */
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

const unsubscribe = subscribeToView(() => {
  if (!isInView()) return
  unsubscribe()
  // A new cluster is drawn before its engine has booted, so the picture's code loads first.
  if (address.hash) window.prefetchEngine?.()
  const early = address.hash.startsWith('#lesson')
    ? import('../lessons/class/early-engine').then((code) => code.startEarlyEngine(address.hash))
    : undefined
  // The frame is requested first, so that the stage's styles follow the theme's.
  Promise.all([import('./player'), early ? loadLesson(early) : loadRun()])
    .then(([{ renderPlayer }, content]) => renderPlayer(root, address, content))
    .catch((error) => {
      reportError(error)
      root.setAttribute('role', 'alert')
      root.textContent = `Kubarium couldn't start. ${error}`
    })
})

async function loadLesson(early: Promise<TakeEngine>): Promise<Content> {
  const [{ startLessonPlayer }, takeEngine] = await Promise.all([import('./lesson-player'), early])
  return {
    startEngine: (spec, options) => takeEngine(spec) ?? startEngine(spec, options),
    start: (page) => startLessonPlayer(page, address.hash, takeEngine),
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
