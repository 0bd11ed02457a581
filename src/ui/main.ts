import { type EngineClient, startEngine } from '../hosts/engine/client'
import { isAttachUrl } from './base/attach-mode'
import { isEmbedded } from './base/embedded'
import {
  engineNameFor,
  freshRunStart,
  type RunStart,
  resolveRunStart,
} from './session/runs/tab-run'

const root = document.getElementById('root')
if (!root) throw new Error('index.html has no element with the id "root"')

if (isAttachUrl()) startAttached(root)
else if (isEmbedded) import('./player/main').catch(showLoadError)
else startSimulator(root)

/** Shows a real cluster. No engine starts, and no run is stored. */
function startAttached(root: HTMLElement): void {
  import('./app/attached/attached-page')
    .then(({ renderAttachedPage }) => renderAttachedPage(root))
    .catch(showLoadError)
}

function startSimulator(root: HTMLElement): void {
  const startEngineFor = (start: RunStart) =>
    startEngine(start.spec, { ...start, name: engineNameFor(start.id) })
  // Start the engine first: the cluster boots or replays in its worker while the page's code loads.
  const fresh = freshRunStart()
  const earlyEngine = fresh && startEngineFor(fresh)
  const pendingStart = resolveRunStart(fresh)
  const page = import('./app/page')
  pendingStart.then((start) => {
    const engine = earlyEngine ?? startEngineFor(start)
    page
      .then(({ renderPage }) => renderPage(root, start, engine))
      .catch((error) => showLoadError(error, engine))
  })
  // A pasted link that differs only in its fragment doesn't load the page again.
  addEventListener('hashchange', () => isAttachUrl() && location.reload())
}

/** Shows an error and a reload button when the page's code fails to load. */
function showLoadError(error: unknown, engine?: EngineClient): void {
  engine?.close()
  reportError(error)
  const reloadButton = document.createElement('button')
  reloadButton.className = 'btn'
  reloadButton.textContent = 'Load again'
  reloadButton.onclick = () => location.reload()
  root?.replaceChildren('Kubarium could not be loaded. Check the connection. ', reloadButton)
  root?.setAttribute('role', 'alert')
  root?.style.setProperty('padding', '24px')
}
