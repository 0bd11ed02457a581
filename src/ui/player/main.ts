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
  import('./player')
    .then(({ renderPlayer }) => renderPlayer(root, address))
    .catch((error) => {
      reportError(error)
      root.role = 'alert'
      root.textContent = "Kubarium couldn't be loaded. Check the connection, and reload the page."
    })
})
