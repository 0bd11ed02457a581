import { RefreshCw, X } from 'lucide-react'
import { Button } from '../../base/button'
import { IconButton } from '../../base/icon-button'
import { usePage } from '../../session/owners/contexts'
import { persistenceStatusStore } from '../../session/runs/persist-run'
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
    <div
      role="status"
      data-testid="new-version"
      className="flex shrink-0 items-center justify-end gap-2 border-t border-line bg-surface px-3 py-1 text-[13px] text-muted"
    >
      <span>A new version is ready. {isRunPersisted && 'Reloading keeps your objects.'}</span>
      <Button icon={RefreshCw} onClick={() => location.reload()}>
        Reload
      </Button>
      <IconButton
        icon={X}
        label="Hide"
        onClick={() => newVersionStore(page).setState({ isReady: false })}
      />
    </div>
  )
}
