// Stores the versions of a workshop's files beside the runs.
import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import { del, get, keys, set } from 'idb-keyval'
import type { WorkshopFiles } from '../../../workshops/format/workshop'
import type { Page } from '../../session/owners/page'
import { perPage } from '../../session/owners/stores'
import { flushRun } from '../../session/runs/persist-run'
import { allRuns, BACKGROUND_TIMEOUT_MS, store, workshopKey } from '../../session/runs/storage'
import type { WorkshopProgress } from '../../session/runs/workshop-progress'
import { notify } from '../../session/view/ui-state'

/** The files that were opened last, so that a workshop also runs where storage is blocked. */
const latestOf = perPage<{ id?: string; source?: WorkshopFiles }>(() => ({}))

/** Undefined if they are no longer stored. */
export async function loadFiles(page: Page, id: string): Promise<WorkshopFiles | undefined> {
  const latest = latestOf(page)
  return latest.id === id ? latest.source : get<WorkshopFiles>(workshopKey(id), store())
}

/** Returns their id at once, and stores them in the background. */
export function storeFiles(page: Page, opened: WorkshopFiles): string {
  const source = { name: opened.name, files: opened.files, warnings: opened.warnings }
  const id = hashOf(source)
  Object.assign(latestOf(page), { id, source })
  set(workshopKey(id), source, store(BACKGROUND_TIMEOUT_MS)).catch(() =>
    notify(page, "The browser couldn't store the workshop. Open it again after a reload.", 'bad'),
  )
  return id
}

/** Deletes the earlier versions that no run needs, once the current one is stored. */
export async function deleteReplacedFiles(page: Page, progress: WorkshopProgress): Promise<void> {
  await flushRun(page)
  if (!(await keys(store())).includes(workshopKey(progress.id))) return
  const used = (await allRuns()).map(({ workshop }) => workshop?.id)
  const needed = [...used, progress.id, latestOf(page).id]
  for (const id of progress.earlierIds ?? [])
    if (!needed.includes(id)) await del(workshopKey(id), store())
}

export function hashOf({ name, files }: WorkshopFiles): string {
  const hash = sha256.create()
  for (const [path, content] of files)
    hash.update(utf8ToBytes(`${name}/${path}\0${content.length}\0`)).update(content)
  return bytesToHex(hash.digest()).slice(0, 32)
}
