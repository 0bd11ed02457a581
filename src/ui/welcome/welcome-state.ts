import { demoFile, demoManifest } from '#teaching/lessons/demo/manifest'
import { readSetting, type Settings, writeSetting } from '../base/saved-data'
import { runLab } from '../commands/lab'
import type { Page } from '../session/owners/page'
import type { Session } from '../session/owners/session'
import { pageStore } from '../session/owners/stores'
import { notify } from '../session/view/ui-state'

const PARTS = 3

/** The guide's progress. It is saved, so that a reload continues it. */
export const welcomeStore = pageStore<Settings['welcome']>(
  () => {
    const saved = readSetting('welcome')
    return { ...saved, done: saved?.done?.length === PARTS ? undefined : saved?.done }
  },
  (store) => store.subscribe((state) => writeSetting('welcome', state)),
)

/** Begins the guide, and lets the demo make way for the editor's first workload. */
export function beginFirstVisit(session: Session): void {
  const { page } = session
  welcomeStore(page).setState({ seen: true, done: [], isDemoRemovable: true })
  // The dev server has no recorded moments.
  if (!page.run.start.bootMoment) void startDemo(session)
}

/** Ends the guide for good. */
export function closeWelcome(page: Page): void {
  welcomeStore(page).setState({ done: undefined })
}

/** Ends the guide, and leaves the demo in place, because a link or a class may need it. */
export function leaveWelcome(page: Page): void {
  closeWelcome(page)
  welcomeStore(page).setState({ isDemoRemovable: undefined })
}

/** Deploys the demo, unless it runs. */
export async function startDemo(session: Session, replicas?: number): Promise<void> {
  try {
    await (await import('./demo-app')).deploy(session, replicas)
  } catch (error) {
    if (!session.ended.aborted) notify(session.page, (error as Error).message, 'bad')
  }
}

/** The entry of the palette and the menu. */
export const welcomeAction = (page: Page) =>
  ({
    id: 'tour',
    label: 'Show the welcome',
    needs: 'lessons',
    run() {
      const session = page.shown
      welcomeStore(page).setState({ done: [], isDemoRemovable: undefined })
      page.editor.open(demoFile, demoManifest)
      if (session.lab.get()?.speed === 0) void runLab(session, [{ type: 'speed', speed: 1 }])
      void startDemo(session)
    },
  }) as const
