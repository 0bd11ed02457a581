// Stores the versions of a workshop's files beside the runs.
import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import { del, get, promisifyRequest, set } from 'idb-keyval'
import type { WorkshopFiles } from '#teaching/workshops/format/workshop'
import type { Page } from '../../session/owners/page'
import { perPage } from '../../session/owners/stores'
import { openWorkOf } from '../../session/runs/open-work'
import { flushRun } from '../../session/runs/persist-run'
import { allRuns, BACKGROUND_TIMEOUT_MS, store, workshopKey } from '../../session/runs/storage'
import type { WorkshopProgress } from '../../session/runs/workshop-progress'
import { workshopProgressOf } from '../../session/teaching/open-workshop'

interface Latest {
  id?: string
  source?: WorkshopFiles
}

/** The files that were opened last, so that a workshop also runs where storage is blocked or erased. */
const latestOf = perPage((page): Latest => {
  const latest: Latest = {}
  openWorkOf(page).add(() => latest.id !== workshopProgressOf(page)?.id || storeIfMissing(latest))
  return latest
})

const isStored = (id: string): Promise<boolean> =>
  store(BACKGROUND_TIMEOUT_MS)('readonly', (all) =>
    promisifyRequest(all.count(workshopKey(id))),
  ).then(Boolean)

/** False if storage fails. */
async function storeIfMissing({ id, source }: Latest): Promise<boolean> {
  try {
    if (id && !(await isStored(id)))
      await set(workshopKey(id), source, store(BACKGROUND_TIMEOUT_MS))
    return true
  } catch {
    return false
  }
}

/** Undefined if they are no longer stored. */
export async function loadFiles(page: Page, id: string): Promise<WorkshopFiles | undefined> {
  const latest = latestOf(page)
  if (latest.id === id) return latest.source
  const source = await get<WorkshopFiles>(workshopKey(id), store())
  if (source && id === workshopProgressOf(page)?.id) Object.assign(latest, { id, source })
  return source
}

/** Returns their id at once, and stores them in the background. */
export function storeFiles(page: Page, opened: WorkshopFiles): string {
  const source = { name: opened.name, files: opened.files, warnings: opened.warnings }
  const id = hashOf(source)
  void storeIfMissing(Object.assign(latestOf(page), { id, source }))
  return id
}

/** Deletes the earlier versions that no run needs, once the current one is stored. */
export async function deleteReplacedFiles(page: Page, progress: WorkshopProgress): Promise<void> {
  await flushRun(page)
  if (!(await isStored(progress.id))) return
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
