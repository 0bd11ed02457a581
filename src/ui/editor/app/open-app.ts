// Finds the app in a set of files, and copies it to the user's simulated computer.

import {
  type AppCandidate,
  findCandidates,
  pathsToClassify,
} from '#engine/import-export/app/candidates'
import { classifyFile, type FileClass, lfsReason } from '#engine/import-export/app/classify'
import { type HomeDirectory, homeDirectoryOf } from '#engine/import-export/app/home-directory'
import {
  checkChosen,
  describeMissingApp,
  type LeftOutFile,
  leftOutFiles,
} from '#engine/import-export/app/left-out'
import { OpenError } from '#engine/import-export/app/limits'
import { commonDirectory, isYamlOrJson } from '#engine/import-export/app/paths'
import { textOf } from '#engine/std/bytes'
import { isLfsPointer } from '#engine/std/git-lfs'
import { hasInstructions, isMarkdown, mayHaveScenarios } from '#teaching/workshops/format/files'
import { formatCount } from '../../base/words'
import { supports } from '../../session/capabilities'
import type { NamedFile, WorkshopSource } from '../../session/owners/features'
import type { Page } from '../../session/owners/page'
import type { Session } from '../../session/owners/session'
import { workshopProgressOf } from '../../session/teaching/open-workshop'
import { arrangementStore } from '../../session/view/arrangement-state'
import { showManifest } from '../../session/view/panel-order'
import { postNotice } from '../../session/view/ui-state'
import { chartsStore } from '../chart/charts'
import { openInEditor } from '../editor-commands'
import { isBuildOrScript } from '../files/limits'
import { hasUserContent, tabsStore } from '../tabs/tabs'
import { type FileSet, isArchive, listFileSet } from './file-set'
import type { OpeningProgress } from './opening'
import { withProgress } from './progress'

/** How many pages of a repository without an app are searched for instructions. */
const DOWNLOADED_PAGES_MAX = 20

type Classes = ReadonlyMap<string, FileClass>

/**
 * Resolves to false if the files belong in separate tabs: a single file, the files of a build or a
 * controller, or files without an app. Throws an `OpenError` if an archive has no app.
 */
export async function openApp(
  session: Session,
  files: readonly NamedFile[],
  options: Pick<OpenOptions, 'progress' | 'isDownloaded' | 'isChosenAsApp'>,
): Promise<boolean> {
  const hasArchive = files.some(isArchive)
  const isLoose = !hasArchive && files.every(({ name }) => !name.includes('/'))
  const isPage = files.every(({ name }) => isMarkdown(name))
  if (isLoose && !isPage && (files.length === 1 || files.some(isBuildOrScript))) return false
  const set = await listFileSet(files, options.progress)
  return openFileSet(session, set, { ...options, isLoose, needsApp: hasArchive, source: files })
}

/** Offers to continue the workshop of which the files are a version (SW5). False if there is none. */
async function offerToContinue(
  session: Session,
  set: FileSet,
  { source, isDownloaded, isChosenAsApp }: OpenOptions,
): Promise<boolean> {
  const { page } = session
  if ('url' in source || isDownloaded || isChosenAsApp || !supports(session, 'lessons'))
    return false
  if (!(await page.features.isBegunWorkshop?.(set))) return false
  const openAsApp = async () => {
    await withProgress(page, 'the app', (progress) =>
      openApp(page.shown, source, { progress, isChosenAsApp: true }),
    )
  }
  void page.features.openWorkshop?.(source, { openAsApp })
  return true
}

interface OpenOptions {
  readonly progress: OpeningProgress
  /** Whether the files have no folder. */
  readonly isLoose?: boolean
  readonly needsApp: boolean
  /** A download starts no workshop by itself, because the user agreed only to see its files. */
  readonly isDownloaded?: boolean
  /** Whether the user has declined to continue the files' workshop. */
  readonly isChosenAsApp?: boolean
  /** Where to read the files again, if they are to open as a workshop. */
  readonly source: WorkshopSource
}

/** Like `openApp`, for files that are already listed. Instructions without an app open as a workshop. */
export async function openFileSet(
  session: Session,
  set: FileSet,
  options: OpenOptions,
): Promise<boolean> {
  const { progress, isLoose, needsApp, isDownloaded, source } = options
  const { page } = session
  const { root, sizes } = set
  const classes = await classify(set, progress)
  const listing = { root, sizes, classes }
  const candidates = findCandidates(root, [...sizes.keys()], classes)
  const [first] = candidates
  // Each page of a repository is a download, so beside an app, its name has to do.
  const isByName = first && set.skipped
  const mayBeWorkshop =
    supports(session, 'lessons') &&
    (isByName
      ? [...sizes.keys()].some(isMarkdown)
      : await hasInstructions(set, set.skipped && DOWNLOADED_PAGES_MAX))
  const openInstructions = mayBeWorkshop
    ? () => void page.features.openWorkshop?.(source)
    : undefined
  const isBuild = !needsApp && sizes.has(`${root}/Dockerfile`)
  if (!first && openInstructions && !isBuild) {
    if (isDownloaded) await progress.ask({ root, candidates, openInstructions })
    else openInstructions()
    return true
  }
  if (!first && needsApp) throw new OpenError(describeMissingApp(listing))
  if (!first || (isLoose && candidates.every((one) => one.files.length === 1))) return false
  if (await offerToContinue(session, set, options)) return true
  // A download may be a new version of the open workshop, which needs no second copy as an app.
  const chosen =
    candidates.length > 1 || (mayBeWorkshop && (mayHaveScenarios(set) || workshopProgressOf(page)))
      ? await progress.ask({ root, candidates, openInstructions })
      : first
  checkChosen(listing, chosen)
  progress.begin('Copying the files…')
  const top = commonDirectory([`${root}/`, ...chosen.files])
  const directory = homeDirectoryOf(top, chosen, await set.read(chosen.files))
  const leftOut = leftOutFiles(listing, chosen, candidates)
  const opened = supports(session, 'terminal')
    ? await copyToHome(session, directory, { leftOut, signal: progress.signal })
    : openAsOneTab(page, chosen, directory)
  const text = `Opened ${formatCount(chosen.files.length, 'file')} in ${opened}.`
  const pointer = directory.files.find(({ data }) => isLfsPointer(data))
  const warning = pointer ? ` ${pointer.name} ${lfsReason}.` : describeLeftOut(leftOut)
  const action = openInstructions && { label: 'Open instructions', run: openInstructions }
  postNotice(page, {
    text: text + warning,
    tone: pointer || leftOut[0]?.isMissed ? 'bad' : 'plain',
    action,
  })
  arrangementStore(page).getState().startPreview()
  showManifest(page)
  return true
}

async function classify(
  { root, sizes, links, skipped, read }: FileSet,
  progress: OpeningProgress,
): Promise<Classes> {
  progress.begin('Looking for manifests…')
  const contents = await read(pathsToClassify(root, sizes).filter((path) => !skipped?.has(path)))
  const classes = new Map<string, FileClass>(links.map((path) => [path, { kind: 'link' }]))
  for (const [path, content] of contents) {
    classes.set(path, classifyFile(path, content))
    await progress.report(classes.size / contents.size)
  }
  for (const path of skipped ?? []) if (!classes.has(path)) classes.set(path, { kind: 'skipped' })
  return classes
}

function describeLeftOut(files: readonly LeftOutFile[]): string {
  const [first] = files
  if (!first) return ''
  const reason = first.isMissed || files.length === 1 ? ` ${first.path} ${first.reason}.` : ''
  return ` Left out ${formatCount(files.length, 'other file')}.${reason}`
}

/** Writes a new directory, whose name no file and no tab with the user's text has. Returns its path. */
async function copyToHome(
  { page, engine: { lab } }: Session,
  { name, files }: HomeDirectory,
  { leftOut, signal }: { readonly leftOut: readonly LeftOutFile[]; readonly signal: AbortSignal },
): Promise<string> {
  const home = await lab.inspect({ kind: 'files' })
  signal.throwIfAborted()
  const existing = [
    ...(home?.kind === 'files' ? home.files : []),
    ...tabsStore(page).getState().tabs.filter(hasUserContent),
  ]
  const taken = new Set(existing.map((entry) => entry.name.split('/')[0]))
  let path = name
  for (let number = 2; taken.has(path); number += 1) path = `${name}-${number}`
  chartsStore(page.run).setState({ latest: { path, leftOut } })
  const [result] = await lab.command([{ type: 'writeDirectory', path, files }])
  if (result?.ok === false) throw new OpenError(`${result.error}.`)
  return `~/${path}`
}

/** A real cluster has no simulated computer. One tab lets one review cover all the manifests. */
function openAsOneTab(page: Page, { kind }: AppCandidate, { name, files }: HomeDirectory): string {
  if (kind !== 'manifests') throw new OpenError(`A ${kind} opens only in a simulated cluster.`)
  const parts = files
    .filter((file) => isYamlOrJson(file.name))
    .map((file) => `# Source: ${file.name}\n${textOf(file.data).trimEnd()}\n`)
  if (openInEditor(page, `${name}.yaml`, parts.join('---\n'))) return 'one tab'
  throw new OpenError('Too many tabs are open. Close one of them.')
}
