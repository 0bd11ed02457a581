import { type MouseEvent, type ReactNode, Suspense, useRef } from 'react'
import { ErrorBoundary } from '../base/loading/error-boundary'
import { lazyComponent } from '../base/loading/lazy-component'
import { actionDialogStore } from '../commands/dialog-state'
import { useIsEngineLoaded } from '../session/engine/engine-loaded'
import { uiStore } from '../session/view/ui-state'

const PlayerOverlays = lazyComponent(() => import('./player-overlays'))

/** A view with its menus and dialogs, which load after the engine or at the first click on a card. */
export function PlayerStage({ children }: { readonly children: ReactNode }) {
  const isEngineLoaded = useIsEngineLoaded()
  const isInUse = uiStore.use(({ selection, menu }) => Boolean(selection ?? menu))
  const hasDialog = actionDialogStore.use(({ dialog }) => Boolean(dialog))
  const isNeeded = isEngineLoaded || isInUse || hasDialog
  const click = useRef({ x: 0, y: 0 })
  const recordClick = ({ clientX, clientY }: MouseEvent) => {
    click.current = { x: clientX, y: clientY }
  }
  return (
    <div className="panel player-stage stage-panel" onClickCapture={recordClick}>
      <Suspense>{children}</Suspense>
      <ErrorBoundary what="A menu or dialog">
        <Suspense>{isNeeded && <PlayerOverlays click={click} />}</Suspense>
      </ErrorBoundary>
    </div>
  )
}
