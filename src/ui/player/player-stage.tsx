import { type MouseEvent, type ReactNode, Suspense, useEffect, useRef } from 'react'
import { TipLayer } from '../base/tip-layer'
import { ActionMenu } from '../commands/action-menu'
import { actionsFor } from '../commands/actions'
import { closeUpActions } from '../commands/close-up-actions'
import { ActionDialogs } from '../commands/dialogs/dialogs'
import DownloadDialog from '../commands/dialogs/download-dialog'
import { useDownloadPrompts } from '../session/downloads/prompts'
import { useSession } from '../session/session'
import { useUi } from '../session/ui-state'

/** A view with its menus and dialogs. A click on a card opens its close-up, or else its menu. */
export function PlayerStage({ children }: { readonly children: ReactNode }) {
  const session = useSession()
  const menu = useUi((state) => state.menu)
  const subject = useUi((state) => state.selection)
  const prompt = useDownloadPrompts((state) => state.prompts[0])
  const click = useRef({ x: 0, y: 0 })
  const recordClick = ({ clientX, clientY }: MouseEvent) => {
    click.current = { x: clientX, y: clientY }
  }
  useEffect(() => {
    if (!subject || actionsFor(session, subject).length === 0) return
    const [closeUp] = closeUpActions(session, subject)
    const opener = document.activeElement as HTMLElement | null
    useUi.setState({
      selection: undefined,
      menu: closeUp ? undefined : { ...click.current, subject, opener },
    })
    closeUp?.run()
  }, [session, subject])
  return (
    <div className="player-stage stage-panel" onClickCapture={recordClick}>
      <Suspense>{children}</Suspense>
      <TipLayer />
      {menu && <ActionMenu key={menu.subject?.key} menu={menu} />}
      <ActionDialogs onReset={() => location.reload()} />
      {prompt && <DownloadDialog key={prompt.id} prompt={prompt} />}
    </div>
  )
}
