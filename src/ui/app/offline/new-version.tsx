import { RefreshCw, X } from 'lucide-react'
import { IconButton } from '../../base/icon-button'
import { usePresenter } from '../../base/presenter-mode'
import { usePersistenceStatus } from '../../session/runs/persist-run'
import { useNewVersion } from './versions'

/**
 * Offers to reload when a new version is ready; an open page never updates by itself. Hidden in
 * presenter mode.
 */
export function NewVersion() {
  const isReady = useNewVersion((state) => state.isReady)
  const isRunPersisted = usePersistenceStatus((state) => state.failure === undefined)
  const isPresenting = usePresenter((state) => state.on)
  if (!isReady || isPresenting) return null
  return (
    <div
      role="status"
      data-testid="new-version"
      className="flex shrink-0 items-center justify-end gap-2 border-t border-line bg-surface px-3 py-1 text-[13px] text-muted"
    >
      <span>A new version is ready. {isRunPersisted && 'Reloading keeps your objects.'}</span>
      <button type="button" className="btn" onClick={() => location.reload()}>
        <RefreshCw size={14} aria-hidden /> Reload
      </button>
      <IconButton
        icon={X}
        label="Hide"
        onClick={() => useNewVersion.setState({ isReady: false })}
      />
    </div>
  )
}
