// Starts, continues and leaves the run of a workshop.

import { baseName } from '#engine/import-export/app/paths'
import { percentDecoded } from '#teaching/workshops/format/links'
import { readWorkshop, workshopSpec } from '#teaching/workshops/format/read-workshop'
import { findScenarios } from '#teaching/workshops/format/scenario'
import { isSimilarFolder } from '#teaching/workshops/format/versions'
import type { Workshop, WorkshopFiles } from '#teaching/workshops/format/workshop'
import { randomUuid } from '../../base/random-uuid'
import { writeTabs } from '../../commands/shell/tab-files'
import type { WorkshopOptions } from '../../session/owners/features'
import type { Page } from '../../session/owners/page'
import { pageStore } from '../../session/owners/stores'
import { postponedRunStore } from '../../session/runs/postponed-run'
import type { RunStart } from '../../session/runs/run-start'
import { allRuns } from '../../session/runs/storage'
import { switchRun } from '../../session/runs/switch-run'
import { claimNewRunId, claimStoredRun, savedSpec } from '../../session/runs/tab-run'
import {
  canonicalUrl,
  type WorkshopProgress,
  workshopIdentity,
} from '../../session/runs/workshop-progress'
import {
  updateWorkshopProgress,
  workshopProgressOf,
  workshopStore,
} from '../../session/teaching/open-workshop'
import { notify, openDialog } from '../../session/view/ui-state'
import { leaveLesson } from '../track-lesson'
import { hashOf, loadFiles, storeFiles } from './stored-files'
import { updatedProgress } from './updated-progress'

interface Origin
  extends Pick<WorkshopProgress, 'url' | 'scenario'>,
    Pick<WorkshopOptions, 'openAsApp'> {
  /** Whether the files are from the browser, and so may be older than those of another run. */
  readonly isStored?: boolean
}

/** What the dialog asks about the files that were just opened. */
export interface Question {
  /** A folder with several scenarios. */
  readonly collection?: { readonly source: WorkshopFiles; readonly origin: Origin }
  /** A folder that resembles a workshop which the user has begun. */
  readonly match?: {
    readonly opened: Opened
    readonly begun: WorkshopProgress
    readonly origin: Origin
  }
}

export const questionStore = pageStore<Question>(() => ({}))

function ask(page: Page, question: Question): void {
  questionStore(page).setState(question, true)
  openDialog(page, 'workshop')
}

export const isSameWorkshop =
  (one: Parameters<typeof workshopIdentity>[0]) =>
  (other: WorkshopProgress): boolean =>
    workshopIdentity(one) === workshopIdentity(other)

/** The latest progress in each workshop, the most recent first. */
export async function begunWorkshops(page: Page): Promise<readonly WorkshopProgress[]> {
  const runs = [{ workshop: workshopProgressOf(page) }, ...(await allRuns().catch(() => []))]
  const all = runs.flatMap(({ workshop }) => workshop ?? [])
  return all.filter((progress) => progress === all.find(isSameWorkshop(progress)))
}

/** Continues a URL's run, offers to continue a folder's, or starts one. Throws an `OpenError`. */
export async function startWorkshop(
  page: Page,
  source: WorkshopFiles,
  origin: Origin,
): Promise<void> {
  const { url, isStored } = origin
  const [scenario, other] =
    origin.scenario === undefined ? findScenarios(source) : [origin.scenario]
  if (other !== undefined) return ask(page, { collection: { source, origin } })
  const opened = { source, url, workshop: readWorkshop(source, scenario) }
  const id = hashOf(source)
  const all = (await begunWorkshops(page)).filter((begun) => begun.scenario === scenario)
  const begun =
    (url ? all.find(isSameWorkshop({ id, url, scenario })) : await findFolder(page, all, source)) ??
    all.find((progress) => progress.id === id)
  if (begun && !url && !isStored) return ask(page, { match: { opened, begun, origin } })
  if (
    !begun ||
    !(await continueWorkshop(page, isSameWorkshop(begun), isStored ? undefined : opened))
  )
    await startNewRun(page, opened)
}

export async function findFolder(
  page: Page,
  begun: readonly WorkshopProgress[],
  source: WorkshopFiles,
): Promise<WorkshopProgress | undefined> {
  for (const progress of begun) {
    const stored = await loadFiles(page, progress.id)
    if (stored && isSimilarFolder(stored, source)) return progress
  }
  return undefined
}

/** The version of a workshop that was just opened. */
interface Opened {
  readonly source: WorkshopFiles
  readonly workshop: Workshop
  readonly url?: string | undefined
}

/** The position of the page that the URL names, or else of the first. */
function linkedPageOf({ pages }: Workshop, url: string | undefined): number {
  const name = url && percentDecoded(baseName(url.replace(/[?#].*/, '')))
  return Math.max(
    0,
    pages.findIndex(({ path }) => path === name),
  )
}

/** Goes to the page that `url` names, if its workshop is open. The first page stands for the whole course. */
export async function showLinkedPage(page: Page, url: string): Promise<void> {
  const { run } = page
  const progress = workshopProgressOf(page)
  if (!progress?.url || canonicalUrl(progress.url) !== canonicalUrl(url)) return
  const source = await loadFiles(page, progress.id)
  const linked = source && linkedPageOf(readWorkshop(source, progress.scenario), url)
  if (linked && linked !== progress.page)
    updateWorkshopProgress(run, { page: linked, scrollTop: 0 })
}

export async function startNewRun(page: Page, { source, workshop, url }: Opened): Promise<void> {
  const { title, scenario } = workshop
  page.editor.closeStarter()
  const progress = {
    id: storeFiles(page, source),
    title,
    scenario,
    url,
    startId: randomUuid(),
    earlierTabs: page.editor.tabVersions(),
    page: linkedPageOf(workshop, url),
    preparedAt: {},
  }
  await show(page, { spec: workshopSpec(workshop), id: await claimNewRunId(), workshop: progress })
}

/** Continues the latest run whose progress matches, with the `opened` files. False if there is none. */
export async function continueWorkshop(
  page: Page,
  matches: (progress: WorkshopProgress) => boolean,
  opened?: Opened,
): Promise<boolean> {
  const state = workshopStore(page.run)
  const current = state.getState().progress
  if (current && matches(current)) {
    if (opened) state.setState(await adoptVersion(page, current, opened))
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
  const progress = opened
    ? (await adoptVersion(page, start.workshop, opened)).progress
    : start.workshop
  await show(page, { ...start, workshop: { ...progress, earlierTabs: page.editor.tabVersions() } })
  return true
}

/** Stores the opened files, and moves the progress to them. `updateFiles` then changes the run. */
async function adoptVersion(
  page: Page,
  old: WorkshopProgress,
  opened: Opened,
): Promise<{ readonly workshop: Workshop; readonly progress: WorkshopProgress }> {
  const before = await loadFiles(page, old.id)
  // The user's directory keeps its name, even if the folder in an archive has a new one.
  const source = { ...opened.source, name: (before ?? opened.source).name }
  const workshop = readWorkshop(source, old.scenario)
  const id = storeFiles(page, source)
  const progress = { ...old, id, url: opened.url ?? old.url }
  if (id === old.id) return { workshop, progress }
  notify(page, 'The workshop has changed. You have its new text, and your cluster is kept.')
  const updated = updatedProgress(progress, before && readWorkshop(before, old.scenario), workshop)
  return { workshop, progress: { ...updated, earlierIds: [...(old.earlierIds ?? []), old.id] } }
}

async function show(page: Page, start: RunStart): Promise<void> {
  openDialog(page, undefined)
  leaveLesson(page)
  // The next workshop may need the names of this one's tabs.
  if (workshopProgressOf(page)) void writeTabs(page.run.present)
  await switchRun(page.run, start, postponedRunStore(page).getState().openFirstRun?.(start))
}

export async function exitWorkshop(page: Page): Promise<void> {
  void writeTabs(page.run.present)
  await switchRun(page.run, { spec: savedSpec(), id: await claimNewRunId() })
  page.editor.restoreStarter()
  notify(page, "The workshop's cluster is kept. Continue it from Learn.")
}
