import { vi } from 'vitest'
import type { Page } from '../../ui/session/owners/page'
import type { Session } from '../../ui/session/owners/session'

/** Each page load has its own modules. */
export async function loadCode() {
  vi.resetModules()
  const tabs = await import('../../ui/editor/tabs/tabs')
  // The swarm has no editor, so an edit goes straight to its tab.
  vi.doMock('../../ui/editor/edits/replace-text', () => ({
    enqueue: (_page: Page, task: () => unknown) => task(),
    replaceText({ page }: Session, name: string, [, text]: readonly string[]) {
      const { id } = tabs.findTab(page, name)!
      const { edit, persist } = tabs.tabsStore(page).getState()
      edit(id, { text })
      persist(id)
      return true
    },
  }))
  return {
    ...(await import('../../ui/commands/shell/synced-tab-contents')),
    ...(await import('../../ui/commands/shell/tab-files')),
    ...(await import('../../ui/editor/add/undo-addition')),
    ...(await import('../../ui/editor/editor-feature')),
    ...(await import('../../ui/editor/tabs/closed-tabs')),
    ...(await import('../../ui/editor/tabs/example-tabs')),
    ...(await import('../../ui/editor/tabs/tab-storage')),
    ...tabs,
    ...(await import('../../ui/editor/tabs/tabs-snapshot')),
    ...(await import('../../ui/inspector/yaml/drafts')),
    ...(await import('../../ui/inspector/yaml/keep-drafts')),
    ...(await import('../../ui/lessons/progress')),
    ...(await import('../../ui/lessons/workshop/files')),
    ...(await import('../../ui/lessons/workshop/start')),
    ...(await import('../../ui/lessons/workshop/stored-files')),
    ...(await import('../../ui/session/runs/open-work')),
    ...(await import('../../ui/session/runs/persist-run')),
    ...(await import('../../ui/session/runs/postponed-run')),
    ...(await import('../../ui/session/runs/proofs')),
    ...(await import('../../ui/session/runs/storage')),
    ...(await import('../../ui/session/runs/tab-run')),
    ...(await import('../../ui/terminal/shared-files')),
  }
}

export type PageCode = Awaited<ReturnType<typeof loadCode>>
