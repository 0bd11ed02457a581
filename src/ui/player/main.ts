// The player's entry. Everything else loads when the player first scrolls into view.
import { parseAddress } from './address'
import { isInView, subscribeToView } from './in-view'

const root = document.getElementById('root')!
const address = parseAddress(location)
if (address.theme) document.documentElement.style.colorScheme = address.theme
addEventListener('hashchange', () => location.reload())

const unsubscribe = subscribeToView(() => {
  if (!isInView()) return
  unsubscribe()
  const early = address.hash.startsWith('#lesson')
    ? import('../lessons/class/early-engine').then((code) => code.startEarlyEngine(address.hash))
    : undefined
  Promise.all([import('./player'), early])
    .then(([{ renderPlayer }, takeEngine]) => renderPlayer(root, address, takeEngine))
    .catch((error) => {
      reportError(error)
      root.role = 'alert'
      root.textContent = "Kubarium couldn't be loaded. Check the connection, and reload the page."
    })
})
