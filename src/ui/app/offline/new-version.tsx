import { usePage } from '../../session/owners/contexts'
import { persistenceStatusStore } from '../../session/runs/persist-run'
import { Offer } from '../../session/view/offer'
import { presenterStore } from '../../session/view/presenter-mode'
import { newVersionStore } from './versions'

/**
 * Offers to reload when a new version is ready; an open page never updates by itself. Hidden in
 * presenter mode.
 */
export function NewVersion() {
  const page = usePage()
  const isReady = newVersionStore.use((state) => state.isReady)
  const isRunPersisted = persistenceStatusStore.use((state) => state.failure === undefined)
  const isPresenting = presenterStore.use((state) => state.on)
  if (!isReady || isPresenting) return null
  return (
    <Offer
      id="new-version"
      rank="aside"
      tone="plain"
      text="A new version is ready."
      detail={isRunPersisted ? 'Reloading keeps your objects.' : undefined}
      action={{ label: 'Reload', run: () => location.reload() }}
      onClose={() => newVersionStore(page).setState({ isReady: false })}
    />
  )
}
