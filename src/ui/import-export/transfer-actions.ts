import { ClipboardList, FileInput, FileOutput } from 'lucide-react'
import type { MenuEntry } from '../base/controls/menu-button'
import { inGroup, type PageAction } from '../commands/action'
import { type NeedsCapability, supports } from '../session/capabilities'
import type { Session } from '../session/owners/session'
import { openDialog } from '../session/view/ui-state'

type Entry = MenuEntry & NeedsCapability & Pick<PageAction, 'keywords'>

/** The menu entries that move objects between the simulator and a real cluster. */
export function transferEntries(session: Session): readonly Entry[] {
  const { page } = session
  const report = {
    id: 'copy-report',
    label: 'Show copy report',
    icon: ClipboardList,
    run: () => openDialog(page, 'copy-report'),
  }
  if (!supports(session, 'transfer')) return []
  return [
    {
      id: 'export',
      label: 'Export manifests…',
      icon: FileOutput,
      keywords: 'yaml download real cluster',
      needs: 'runs',
      run: () => openDialog(page, 'export'),
    },
    {
      id: 'copy-cluster',
      label: supports(session, 'runs') ? 'Copy a real cluster…' : 'Copy into the simulator…',
      icon: FileInput,
      keywords: 'import clone dump kubectl get yaml',
      run: () => openDialog(page, 'copy'),
    },
    ...(page.run.start.copy ? [report] : []),
  ]
}

export function transferActions(session: Session): readonly PageAction[] {
  return inGroup('Cluster', transferEntries(session))
}
