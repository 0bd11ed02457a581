import { vi } from 'vitest'

/** Each page load has its own modules. */
export async function loadCode() {
  vi.resetModules()
  return {
    ...(await import('../../ui/commands/shell/synced-tab-contents')),
    ...(await import('../../ui/commands/shell/tab-files')),
    ...(await import('../../ui/editor/editor-feature')),
    ...(await import('../../ui/editor/tabs/closed-tabs')),
    ...(await import('../../ui/editor/tabs/example-tabs')),
    ...(await import('../../ui/editor/tabs/tab-storage')),
    ...(await import('../../ui/editor/tabs/tabs')),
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
