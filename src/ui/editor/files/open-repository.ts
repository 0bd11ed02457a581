// Opens the app in a GitHub repository, and offers its zip if a download fails.

import { classifyFile } from '#engine/import-export/app/classify'
import { checkEntries, checkReadSizes } from '#engine/import-export/app/limits'
import { baseName, isBelow, isKustomization } from '#engine/import-export/app/paths'
import { unlikelyManifests } from '#engine/import-export/app/unlikely-manifests'
import { toByteArray } from '#engine/std/bytes'
import {
  downloadsMax,
  GitHubError,
  linkMode,
  listRepository,
  type Repository,
  RepositoryFiles,
  type RepositoryListing,
  zipUrl,
} from '#hosts/worker/download/github'
import { anySignal } from '../../base/any-signal'
import { gitHubGet, repositoryRoutes } from '../../session/downloads/github-fetch'
import { obtainConsent, type PageDownload } from '../../session/downloads/page-download'
import { ask } from '../../session/downloads/prompts'
import type { WorkshopSource } from '../../session/owners/features'
import type { Session } from '../../session/owners/session'
import { type FileSet, listFileSet } from '../app/file-set'
import { openFileSet } from '../app/open-app'
import type { OpeningProgress } from '../app/opening'
import { withProgress } from '../app/progress'

export function openRepository(
  session: Session,
  repository: Repository,
  { isLinked = false } = {},
): Promise<void> {
  return readRepository(session, { ...repository, isLinked }, (set, progress, source) =>
    openFileSet(session, set, { progress, needsApp: true, isDownloaded: true, source }),
  )
}

interface RepositoryRequest extends Repository, Pick<PageDownload, 'isLinked' | 'isWorkshop'> {
  /** Opens an earlier download if GitHub refuses. Resolves to false if there is none. */
  readonly openStored?: () => Promise<boolean>
}

/** Asks for consent, and passes the repository's files, or those of its zip, to `open`. */
export async function readRepository(
  session: Session,
  { isLinked, isWorkshop, openStored, ...repository }: RepositoryRequest,
  open: (set: FileSet, progress: OpeningProgress, source: WorkshopSource) => Promise<unknown>,
): Promise<void> {
  const { url, name, parts } = repository
  const request = { url, signal: session.ended, isLinked, isWorkshop, isEntered: !isLinked }
  if (!(await obtainConsent(session, request, repositoryRoutes(name)))) return
  await withProgress(session.page, name, async (own) => {
    const signal = anySignal([own.signal, session.ended])
    const progress = { ...own, signal }
    let listing: RepositoryListing | undefined
    try {
      listing = await listRepository(repository, gitHubGet(signal))
      const set = await narrowToFolder(fileSetOf(name, listing, progress), listing.folder)
      const skipped = unlikelyManifests(set.root, [...set.sizes.keys()])
      await open({ ...set, skipped }, progress, { url })
    } catch (error) {
      if (!(error instanceof GitHubError)) throw error
      if (signal.aborted || (await openStored?.())) return
      const url = zipUrl(name, listing?.ref ?? parts[0]!)
      const hint =
        !listing && parts.length > 1 ? ' If the link fails, use Download ZIP on GitHub.' : ''
      const zip = await ask(
        session.page,
        { kind: 'file', url, reason: error.message + hint },
        signal,
      )
      if (typeof zip === 'boolean') return
      const files = [new File([zip as Blob], `${baseName(name)}.zip`)]
      await open(await listFileSet(files, progress), progress, files)
    }
  })
}

function fileSetOf(name: string, listing: RepositoryListing, progress: OpeningProgress): FileSet {
  const { entries } = listing
  checkEntries(entries.length)
  const root = baseName(name)
  const files = entries.filter(({ type }) => type === 'blob')
  const sizes = new Map(files.map(({ path, size = 0 }) => [`${root}/${path}`, size]))
  const links = files.flatMap(({ path, mode }) => (mode === linkMode ? `${root}/${path}` : []))
  const contents = new Map<string, Uint8Array>()
  const remote = new RepositoryFiles(name, listing, gitHubGet(progress.signal))
  const read = async (wanted: readonly string[]) => {
    const paths = wanted.filter((path) => !contents.has(path) && !links.includes(path))
    checkReadSizes(paths.map((path) => sizes.get(path)!))
    if (contents.size + paths.length > downloadsMax)
      throw new GitHubError(
        `There are more than ${downloadsMax} files to read. Use a smaller folder's URL, or the zip.`,
      )
    const inner = paths.map((path) => path.slice(root.length + 1))
    const bodies = await remote.read(inner, progress.report)
    for (const [path, body] of bodies) contents.set(`${root}/${path}`, toByteArray(body))
    return contents
  }
  return { root, sizes, links, read }
}

/** Keeps a folder's files, and those that its kustomizations use, such as `../base`. */
async function narrowToFolder(set: FileSet, folder: string): Promise<FileSet> {
  if (folder === '') return set
  const root = `${set.root}/${folder}`
  const all = [...set.sizes.keys()]
  const kept = new Set(all.filter((path) => isBelow(path, root)))
  if (kept.size === 0) throw new GitHubError(`The folder ${folder} doesn't exist. Check the URL.`)
  await set.read([...kept].filter(isKustomization))
  // A Set's iterator also visits what the loop adds.
  for (const path of kept) {
    const content = isKustomization(path) && (await set.read([path])).get(path)
    const found = content && classifyFile(path, content)
    if (!found || !('resources' in found)) continue
    const bases = found.resources.filter((base) => !isBelow(base, root))
    for (const one of all)
      if (found.mentions.includes(one) || bases.some((base) => isBelow(one, base))) kept.add(one)
  }
  return { ...set, root, sizes: new Map([...set.sizes].filter(([path]) => kept.has(path))) }
}
