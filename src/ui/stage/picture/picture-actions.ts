import { ImageDown, Workflow } from 'lucide-react'
import { copyPendingText } from '../../base/sharing/clipboard'
import { downloadText } from '../../base/sharing/download'
import type { Session } from '../../session/owners/session'
import { stageView } from '../../session/view/direction-state'
import { notify } from '../../session/view/ui-state'

/** The entries of the command palette and the menu that export the stage. Their code loads on first use. */
export function pictureActions(session: Session) {
  const { page } = session
  const showsApp = stageView(page) === 'app'
  const notifyFailure = (what: string) => (error: Error) =>
    notify(page, `Couldn't ${what}. ${error.message}`, 'bad')
  return [
    {
      id: 'save-picture',
      label: 'Save as picture',
      keywords: 'png image screenshot export',
      icon: ImageDown,
      disabled: stageView(page) === 'tables' ? 'Only in Machines and App' : undefined,
      run: () =>
        void import('./save-picture')
          .then(({ savePicture }) => savePicture(page))
          .catch(notifyFailure('save the picture')),
    },
    {
      id: 'copy-mermaid',
      label: 'Copy as Mermaid',
      keywords: 'diagram markdown export',
      icon: Workflow,
      disabled: showsApp ? undefined : 'Only in the App view',
      run: () => void copyMermaid(session).catch(notifyFailure('copy the diagram')),
    },
  ]
}

async function copyMermaid(session: Session): Promise<void> {
  const text = mermaidOf(session)
  if (await copyPendingText(text))
    return notify(session.page, 'Copied the app as a Mermaid flowchart.')
  downloadText('app.mmd', await text, 'text/plain')
  notify(session.page, 'The browser blocked copying, so the flowchart was saved as a file.')
}

async function mermaidOf(session: Session): Promise<string> {
  const { graphOf } = await import('../../kinds/graph/source')
  const { toMermaid } = await import('../../kinds/graph/mermaid')
  return toMermaid(graphOf(session).graph.get())
}
