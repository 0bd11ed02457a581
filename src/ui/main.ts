import { type EngineClient, startEngine } from '../hosts/engine/client'
import { isEmbedded } from './base/embedded'
import { type Beginning, beginning, engineOf, newBeginning } from './session/runs/own-run'

const root = document.getElementById('root')
if (!root) throw new Error('index.html has no element with the id "root"')

const play = (begun: Beginning) => startEngine(begun.spec, { ...begun, name: engineOf(begun.id) })

// The cluster boots in its worker, or lives through its past, while the page still loads.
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

/** The page's own code did not come: says so, with a way on. */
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
