import type { Workshop } from '../../../workshops/format/workshop'
import type { Page } from '../owners/page'
import type { Run } from '../owners/run'
import { runStore } from '../owners/stores'
import type { WorkshopPlace } from '../runs/workshop-place'

interface WorkshopState {
  /** Undefined unless the run belongs to a workshop. */
  readonly place?: WorkshopPlace | undefined
  /** Undefined until its files have been read. */
  readonly workshop?: Workshop
}

export const workshopStore = runStore<WorkshopState>((_set, _get, run) => ({
  place: run.start.workshop,
}))

export const workshopPlaceOf = (page: Page): WorkshopPlace | undefined =>
  workshopStore(page.run).getState().place

export const useHasWorkshop = (): boolean => workshopStore.use(({ place }) => place !== undefined)

export function updatePlace(run: Run, changes: Partial<WorkshopPlace>): void {
  workshopStore(run).setState(({ place }) => ({ place: place && { ...place, ...changes } }))
}
