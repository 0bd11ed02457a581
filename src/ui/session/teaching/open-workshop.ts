import type { Workshop } from '#teaching/workshops/format/workshop'
import type { Page } from '../owners/page'
import type { Run } from '../owners/run'
import { runStore } from '../owners/stores'
import type { WorkshopProgress } from '../runs/workshop-progress'

interface WorkshopState {
  /** Undefined unless the run belongs to a workshop. */
  readonly progress?: WorkshopProgress | undefined
  /** Undefined until its files have been read. */
  readonly workshop?: Workshop
}

export const workshopStore = runStore<WorkshopState>((_set, _get, run) => ({
  progress: run.start.workshop,
}))

export const workshopProgressOf = (page: Page): WorkshopProgress | undefined =>
  workshopStore(page.run).getState().progress

export const useHasWorkshop = (): boolean =>
  workshopStore.use(({ progress }) => progress !== undefined)

export function updateWorkshopProgress(run: Run, changes: Partial<WorkshopProgress>): void {
  workshopStore(run).setState(({ progress }) => ({
    progress: progress && { ...progress, ...changes },
  }))
}
