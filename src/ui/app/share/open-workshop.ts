// Reads a workshop's files with the editor's code for apps, and passes them to the reader.
import { checkArchiveSize, OpenError } from '#engine/import-export/app/limits'
import { baseName } from '#engine/import-export/app/paths'
import { type Folder, isMarkdown, readFolder } from '#teaching/workshops/format/files'
import { percentDecoded } from '#teaching/workshops/format/links'
import type { WorkshopFiles } from '#teaching/workshops/format/workshop'
import { listFileSet } from '../../editor/app/file-set'
import type { OpeningProgress } from '../../editor/app/opening'
import { withProgress } from '../../editor/app/progress'
import { downloadFile } from '../../editor/files/download-file'
import { parseRepositoryUrl } from '../../editor/files/github'
import { readRepository } from '../../editor/files/open-repository'
import { exampleFiles } from '../../lessons/workshop/example'
import {
  begunWorkshops,
  continueWorkshop,
  findFolder,
  isSameWorkshop,
  showLinkedPage,
  startWorkshop,
} from '../../lessons/workshop/start'
import type { NamedFile, WorkshopOptions, WorkshopSource } from '../../session/owners/features'
import type { Page } from '../../session/owners/page'
import { canonicalUrl } from '../../session/runs/workshop-progress'
import { lessonTabStore } from '../../session/teaching/lesson-tab'
import { notify } from '../../session/view/ui-state'

async function readFiles(folder: Folder): Promise<WorkshopFiles> {
  const files = await readFolder(folder)
  // Files without a folder are listed in one that is named `app`.
  return folder.root === 'app' ? { ...files, name: 'workshop' } : files
}

export async function isBegunWorkshop(page: Page, folder: Folder): Promise<boolean> {
  const begun = await begunWorkshops(page)
  if (begun.length === 0) return false
  // A folder that is too large for a workshop may still be an app.
  const files = await readFiles(folder).catch(() => undefined)
  return files !== undefined && (await findFolder(page, begun, files)) !== undefined
}

export async function openWorkshop(
  page: Page,
  source: WorkshopSource,
  { keepsPage, openAsApp }: WorkshopOptions = {},
): Promise<void> {
  if (lessonTabStore(page).getState().examView === 'screen')
    return notify(page, 'Finish the exam first. Then open the workshop.')
  const { url: given, isLinked = false } = 'url' in source ? source : { url: undefined }
  const url = given?.includes('/') ? given : given && percentDecoded(given)
  const open = async (folder: Folder, progress: OpeningProgress) => {
    progress.begin('Reading the files…')
    const files = await readFiles(folder)
    progress.signal.throwIfAborted()
    await startWorkshop(page, files, { url, openAsApp })
    if (url && !keepsPage) await showLinkedPage(page, url)
  }
  const continueStored = async () => {
    const begun = (await begunWorkshops(page)).find(
      (stored) => url && stored.url && canonicalUrl(stored.url) === canonicalUrl(url),
    )
    if (!begun) return false
    notify(page, "The workshop couldn't be downloaded, so you have this browser's copy.")
    const isContinued = await continueWorkshop(page, isSameWorkshop(begun))
    if (url && !keepsPage) await showLinkedPage(page, url)
    return isContinued
  }
  if (url && !navigator.onLine && (await continueStored())) return
  // A page on GitHub needs the files beside it.
  const repository =
    url && parseRepositoryUrl(isMarkdown(url) ? url.replace(/\/blob\/(.*)\/.*/, '/tree/$1') : url)
  if (repository)
    return readRepository(
      page.shown,
      { ...repository, isLinked, isWorkshop: true, openStored: continueStored },
      open,
    )
  await withProgress(page, 'the workshop', async (progress) => {
    const { signal } = progress
    const files =
      'url' in source ? await filesAt(page, { url: url ?? '', isLinked, signal }) : source
    if (typeof files !== 'string') return open(await listFileSet(files, progress), progress)
    if (signal.aborted || !(await continueStored())) throw new OpenError(files)
  })
}

interface Request {
  readonly url: string
  readonly isLinked: boolean
  readonly signal: AbortSignal
}

/** Returns an error message on failure. A file of the page's own site needs no consent. */
async function filesAt(page: Page, request: Request): Promise<readonly NamedFile[] | string> {
  const { url, isLinked, signal } = request
  if (url === 'example') return exampleFiles()
  if (!/^workshops\/[^/\\?#]+\.zip$/.test(url)) {
    const file = await downloadFile(page.shown, {
      ...request,
      isWorkshop: true,
      isEntered: !isLinked,
    })
    return typeof file === 'string' ? file : [file]
  }
  const response = await fetch(url, { signal, cache: 'no-cache' }).catch(() => undefined)
  if (!response) return "This site can't be reached. Check the network, and try again."
  if (!response.ok) return `This site has no ${url}. Ask for a new link.`
  checkArchiveSize(Number(response.headers.get('content-length')))
  return [new File([await response.blob()], percentDecoded(baseName(url)))]
}
