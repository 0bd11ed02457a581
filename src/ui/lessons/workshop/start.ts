// Starts, continues and leaves the run of a workshop.

import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import { get, set } from 'idb-keyval'
import { baseName } from '../../../transfer/app/paths'
import { readWorkshop, workshopSpec } from '../../../workshops/format/read-workshop'
import { findScenarios } from '../../../workshops/format/scenario'
import type { WorkshopFiles } from '../../../workshops/format/workshop'
import { saveTabs } from '../../commands/shell/tab-files'
import type { Page } from '../../session/owners/page'
import { pageStore, perPage } from '../../session/owners/stores'
import { postponedRunStore } from '../../session/runs/postponed-run'
import type { RunStart } from '../../session/runs/run-start'
import { allRuns, BACKGROUND_TIMEOUT_MS, store, workshopKey } from '../../session/runs/storage'
import { switchRun } from '../../session/runs/switch-run'
import { claimNewRunId, claimStoredRun, savedSpec } from '../../session/runs/tab-run'
import type { WorkshopProgress } from '../../session/runs/workshop-progress'
import { workshopProgressOf } from '../../session/teaching/open-workshop'
import { notify, openDialog } from '../../session/view/ui-state'
import { leaveLesson } from '../track-lesson'

type Origin = Pick<WorkshopProgress, 'url' | 'scenario'>

/** The folder with several scenarios among which the dialog lets the user choose. */
export const collectionStore = pageStore<{ readonly source?: WorkshopFiles } & Origin>(() => ({}))

/** The files that were opened last, so that a workshop also runs where storage is blocked. */
const latestOf = perPage<{ id?: string; source?: WorkshopFiles }>(() => ({}))

/** Undefined if they are no longer stored. */
export async function loadFiles(page: Page, id: string): Promise<WorkshopFiles | undefined> {
  const latest = latestOf(page)
  return latest.id === id ? latest.source : get<WorkshopFiles>(workshopKey(id), store())
}

/** Starts a new run, unless a URL leads to a workshop that has one. Throws an `OpenError`. */
export async function startWorkshop(
  page: Page,
  { name, files, warnings }: WorkshopFiles,
  origin: Origin,
): Promise<void> {
  const source = { name, files, warnings }
  const { url } = origin
  const [scenario, other] =
    origin.scenario === undefined ? findScenarios(source) : [origin.scenario]
  if (other !== undefined) {
    collectionStore(page).setState({ source, url })
    return openDialog(page, 'workshop')
  }
  const workshop = readWorkshop(source, scenario)
  const id = hashOf(source)
  Object.assign(latestOf(page), { id, source })
  set(workshopKey(id), source, store(BACKGROUND_TIMEOUT_MS)).catch(() =>
    notify(page, "The browser couldn't store the workshop. Open it again after a reload.", 'bad'),
  )
  if (
    url &&
    (await continueWorkshop(
      page,
      (progress) => progress.id === id && progress.scenario === scenario,
    ))
  )
    return
  const { title, pages } = workshop
  const first = Math.max(
    0,
    pages.findIndex(({ path }) => url && path === baseName(url)),
  )
  page.editor.closeStarter()
  const progress = {
    id,
    title,
    scenario,
    url,
    earlierTabs: page.editor.tabVersions(),
    page: first,
    preparedAt: {},
  }
  await show(page, { spec: workshopSpec(workshop), id: await claimNewRunId(), workshop: progress })
}

/** Continues the latest run whose progress matches. False if there is none. */
export async function continueWorkshop(
  page: Page,
  matches: (progress: WorkshopProgress) => boolean,
): Promise<boolean> {
  const current = workshopProgressOf(page)
  if (current && matches(current)) {
    openDialog(page, undefined)
    return true
  }
  const stored = (await allRuns().catch(() => [])).find(
    ({ workshop }) => workshop && matches(workshop),
  )
  if (!stored) return false
  const start = await claimStoredRun(stored.id)
  if (!start?.workshop) {
    // A new run would become the latest, and the student's work could then be pruned.
    openDialog(page, undefined)
    notify(page, 'This workshop is open in another tab. Continue there, or close that tab.', 'bad')
    return true
  }
  await show(page, {
    ...start,
    workshop: { ...start.workshop, earlierTabs: page.editor.tabVersions() },
  })
  return true
}

async function show(page: Page, start: RunStart): Promise<void> {
  openDialog(page, undefined)
  leaveLesson(page)
  await switchRun(page.run, start, postponedRunStore(page).getState().openFirstRun?.(start))
}

export async function exitWorkshop(page: Page): Promise<void> {
  void saveTabs(page.run.present)
  await switchRun(page.run, { spec: savedSpec(), id: await claimNewRunId() })
  page.editor.restoreStarter()
  notify(page, "The workshop's cluster is kept. Continue it from Learn.")
}

function hashOf({ name, files }: WorkshopFiles): string {
  const hash = sha256.create()
  for (const [path, content] of files)
    hash.update(utf8ToBytes(`${name}/${path}\0${content.length}\0`)).update(content)
  return bytesToHex(hash.digest()).slice(0, 32)
}
