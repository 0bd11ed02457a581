import { type EngineClient, startEngine } from '../hosts/engine/client'
import { isEmbedded } from './base/embedded'
import { type Beginning, beginning, engineOf, newBeginning } from './session/runs/own-run'

const root = document.getElementById('root')
if (!root) throw new Error('index.html has no element with the id "root"')

const play = (begun: Beginning) => startEngine(begun.spec, { ...begun, name: engineOf(begun.id) })

// Start the engine first: the cluster boots or replays in its worker while the page's code loads.
const anew = isEmbedded ? undefined : newBeginning()
const playing = anew && play(anew)
const begins = isEmbedded
  ? import('./app/embedded/embedded-run').then(({ embeddedRun }) => embeddedRun())
  : beginning(anew)
const page = import('./app/page')
begins.then((begun) => {
  const engine = playing ?? play(begun)
  page.then(({ showPage }) => showPage(root, begun, engine)).catch((error) => giveUp(error, engine))
})

/** Shows an error and a reload button when the page's code fails to load. */
function giveUp(error: unknown, engine: EngineClient): void {
  engine.close()
  reportError(error)
  const again = document.createElement('button')
  again.className = 'btn'
  again.textContent = 'Load again'
  again.onclick = () => location.reload()
  root?.replaceChildren('Kubarium could not be loaded. Check the connection. ', again)
  root?.setAttribute('role', 'alert')
  root?.style.setProperty('padding', '24px')
}
