// Presents dropped files, folders and the contents of archives as one set of files.

import { type ArchiveFile, archiveName, scanArchive } from '#engine/import-export/app/archive'
import { checkArchiveSize, checkEntries } from '#engine/import-export/app/limits'
import { commonDirectory, isClutter } from '#engine/import-export/app/paths'
import type { NamedFile } from '../../session/owners/features'
import type { OpeningProgress } from './opening'

export interface FileSet {
  /** The directory that holds the files, except for a kustomization's bases. Never empty. */
  readonly root: string
  readonly sizes: ReadonlyMap<string, number>
  /** The links inside archives, which have no contents. */
  readonly links: readonly string[]
  /** The files that are read only if the chosen app needs them, because each is a download. */
  readonly skipped?: ReadonlySet<string>
  /** Returns the contents of these files, and of those that were read before. */
  read(paths: readonly string[]): Promise<ReadonlyMap<string, Uint8Array>>
}

/** An archive inside a folder is just a file, such as a chart's dependency. */
export const isArchive = ({ name }: NamedFile): boolean =>
  !name.includes('/') && archiveName.test(name)

/** Lists the files. An archive counts as a directory with its name. */
export async function listFileSet(
  files: readonly NamedFile[],
  progress: OpeningProgress,
): Promise<FileSet> {
  const plain = new Map(
    files.flatMap((file) => (isArchive(file) ? [] : [[`app/${file.name}`, file]])),
  )
  const sizes = new Map([...plain].map(([path, { size }]) => [path, size]))
  const archives = new Map<string, Uint8Array>()
  const links: string[] = []
  const scan = async (archive: Uint8Array, wanted: readonly string[]) => {
    const steps = scanArchive(archive, new Set(wanted))
    let step: IteratorResult<number, readonly ArchiveFile[]>
    for (step = steps.next(); !step.done; step = steps.next()) await progress.report(step.value)
    return step.value
  }
  for (const file of files.filter(isArchive)) {
    checkArchiveSize(file.size)
    progress.begin(`Listing ${file.name}…`)
    const stem = `app/${file.name.replace(archiveName, '')}/`
    const prefix = archives.has(stem) ? `app/${file.name}/` : stem
    const archive = new Uint8Array(await file.arrayBuffer())
    archives.set(prefix, archive)
    for (const { path, size, isLink } of await scan(archive, [])) {
      sizes.set(prefix + path, size)
      if (isLink) links.push(prefix + path)
    }
    checkEntries(sizes.size)
  }
  const contents = new Map<string, Uint8Array>()
  const read = async (wanted: readonly string[]) => {
    const paths = wanted.filter((path) => !contents.has(path))
    for (const [prefix, archive] of archives) {
      const inner = paths.flatMap((path) =>
        path.startsWith(prefix) ? path.slice(prefix.length) : [],
      )
      if (inner.length === 0) continue
      for (const { path, data } of await scan(archive, inner))
        if (data) contents.set(prefix + path, data)
    }
    for (const [index, path] of paths.entries()) {
      const file = plain.get(path)
      if (!file) continue
      contents.set(path, new Uint8Array(await file.arrayBuffer()))
      await progress.report(index / paths.length)
    }
    return contents
  }
  const root = commonDirectory([...sizes.keys()].filter((path) => !isClutter(path))) || 'app'
  return { root, sizes, links, read }
}
