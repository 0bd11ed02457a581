import { type RefObject, useEffect } from 'react'
import { ActionMenu } from '../commands/action-menu'
import { actionsFor } from '../commands/actions'
import { closeUpActions } from '../commands/close-up-actions'
import { ActionDialogs } from '../commands/dialogs/dialogs'
import DownloadDialog from '../commands/dialogs/download-dialog'
import { NounTips } from '../marks/noun-tips'
import { downloadPromptsStore } from '../session/downloads/prompts'
import { usePage, useSession } from '../session/owners/contexts'
import { uiStore } from '../session/view/ui-state'

interface Props {
  /** The position of the latest click on the stage. */
  readonly click: RefObject<{ readonly x: number; readonly y: number }>
}

/** The player's tooltips, menus and dialogs. Opens the selected card's close-up, or else its menu. */
export default function PlayerOverlays({ click }: Props) {
  const page = usePage()
  const session = useSession()
  const menu = uiStore.use((state) => state.menu)
  const subject = uiStore.use((state) => state.selection)
  const prompt = downloadPromptsStore.use((state) => state.prompts[0])
  useEffect(() => {
    if (!subject || actionsFor(session, subject).length === 0) return
    const [closeUp] = closeUpActions(session, subject)
    const opener = document.activeElement as HTMLElement | null
    uiStore(page.run).setState({
      selection: undefined,
      menu: closeUp ? undefined : { ...click.current, subject, opener },
    })
    closeUp?.run()
  }, [session, subject, click])
  return (
    <>
      <NounTips />
      {menu && <ActionMenu key={menu.subject?.key} menu={menu} />}
      <ActionDialogs onReset={() => location.reload()} />
      {prompt && <DownloadDialog key={prompt.id} prompt={prompt} />}
    </>
  )
}
