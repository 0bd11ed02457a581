import type { ReactNode } from 'react'
import { lazyComponent } from '../../base/loading/lazy-component'
import { closeConnectionTest } from '../../commands/connection-test'
import type { NeedsCapability } from '../../session/capabilities'
import type { Session } from '../../session/owners/session'
import type { DataSource } from '../../session/sources/derive'
import { storyStore } from '../../session/teaching/story-state'
import type { Tool } from '../../session/view/panel-order'
import { select, uiStore } from '../../session/view/ui-state'
import { connectionTestStore } from '../../session/work/connection-test'

export const Inspector = lazyComponent(() => import('../../inspector/inspector'))
const ExplainPanel = lazyComponent(() => import('../../explain-panel/explain-panel'))
const ConnectionPanel = lazyComponent(() => import('../../inspector/connection/connection-panel'))

interface ToolRow extends NeedsCapability {
  readonly id: Tool
  readonly label: string
  /** What `isOpen` reads. */
  source(session: Session): DataSource
  isOpen(session: Session): boolean
  close?(session: Session): void
  /** True if the tab stays open when presenter mode gives the stage its full width back. */
  readonly staysForPresenter?: boolean
  render(session: Session): ReactNode
}

/** The tabs after the files'. They take the width that they find, so that the stage holds still. */
export const TOOLS: readonly ToolRow[] = [
  {
    id: 'inspector',
    label: 'Details',
    source: ({ page }) => uiStore(page.run),
    isOpen: ({ page }) => uiStore(page.run).getState().selection !== undefined,
    close: ({ page }) => select(page, undefined),
    render: ({ id }) => <Inspector key={id} />,
  },
  {
    id: 'follow',
    label: 'Explain',
    staysForPresenter: true,
    source: ({ page }) => storyStore(page),
    isOpen: ({ page }) => storyStore(page).getState().request !== undefined,
    close: ({ page }) => storyStore(page).getState().close(),
    render: () => <ExplainPanel />,
  },
  {
    id: 'connection',
    label: 'Connection',
    needs: 'traffic',
    source: connectionTestStore,
    isOpen: (session) => connectionTestStore(session).getState().isOpen,
    close: closeConnectionTest,
    render: ({ id }) => <ConnectionPanel key={id} />,
  },
]
