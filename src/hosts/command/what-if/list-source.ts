// Lists and classifies the files of a folder, a file, an archive or standard input.
import fs from 'node:fs'
import path from 'node:path'
import { archiveEnding, archiveName, scanArchive } from '#engine/import-export/app/archive'
import { pathsToClassify } from '#engine/import-export/app/candidates'
import { classifyFile, type FileClass } from '#engine/import-export/app/classify'
import type { FileListing } from '#engine/import-export/app/left-out'
import {
  checkArchiveSize,
  checkEntries,
  checkStoredSizes,
  OpenError,
} from '#engine/import-export/app/limits'
import {
  commonDirectory,
  isClutter,
  isKustomization,
  isYamlOrJson,
} from '#engine/import-export/app/paths'
import { fromByteArray } from '#engine/std/bytes'

/** Its paths begin with `app/`, as in the page, so they have no drive or UNC share. */
export interface AppSource extends FileListing {
  read(paths: readonly string[]): ReadonlyMap<string, Uint8Array>
  /** Returns the path on the disk. Undefined unless the source is a folder. */
  readonly diskPath?: (path: string) => string
}

export function listSource(arg: string, cwd: string): AppSource {
  if (arg === '-') return listBytes('stdin', fs.readFileSync(0))
  const given = path.resolve(cwd, arg)
  const stats = fs.statSync(given)
  if (stats.isDirectory()) return listFolder(fs.realpathSync(given))
  if (isKustomization(path.basename(given))) return listFolder(path.dirname(fs.realpathSync(given)))
  checkArchiveSize(stats.size)
  return listBytes(path.basename(given), fs.readFileSync(given))
}

function listBytes(name: string, bytes: Uint8Array): AppSource {
  if (archiveName.test(name) || archiveEnding(fromByteArray(bytes.subarray(0, 512))))
    return listArchive(`app/${name.replace(archiveName, '')}/`, bytes)
  checkStoredSizes([name], () => bytes.length)
  const file = `app/${name}${isYamlOrJson(name) ? '' : '.yaml'}`
  const sizes = new Map([[file, bytes.length]])
  const classes = new Map([[file, classifyFile(file, bytes)]])
  return { root: 'app', sizes, classes, read: () => new Map([[file, bytes]]) }
}

export function listArchive(prefix: string, archive: Uint8Array): AppSource {
  const scan = (wanted: readonly string[]) => {
    const steps = scanArchive(archive, new Set(wanted.map((file) => file.slice(prefix.length))))
    let step = steps.next()
    while (!step.done) step = steps.next()
    return step.value.map((file) => ({ ...file, path: prefix + file.path }))
  }
  const read: AppSource['read'] = (wanted) =>
    new Map(scan(wanted).flatMap(({ path, data }) => (data ? [[path, data]] : [])))
  const files = scan([])
  const sizes = new Map(files.map(({ path, size }) => [path, size]))
  const root = commonDirectory([...sizes.keys()].filter((file) => !isClutter(file)))
  const classes = new Map<string, FileClass>()
  for (const { path, isLink } of files) if (isLink) classes.set(path, { kind: 'link' })
  for (const [file, data] of read(pathsToClassify(root, sizes)))
    classes.set(file, classifyFile(file, data))
  return { root, sizes, classes, read }
}

function listFolder(folder: string): AppSource {
  const volume = path.parse(folder).root
  const diskPath = (file: string) => path.join(volume, file.slice('app/'.length))
  const top = path.posix.join('app', ...folder.slice(volume.length).split(path.sep))
  const sizes = new Map<string, number>()
  const classes = new Map<string, FileClass>()
  const read: AppSource['read'] = (files) =>
    new Map(files.map((file) => [file, fs.readFileSync(diskPath(file))]))
  const stat = (file: string) => fs.statSync(diskPath(file), { throwIfNoEntry: false })
  // Helm follows links to directories, and kubectl doesn't. A circle of links ends with ELOOP.
  const walk = (directory: string, isInChart: boolean) => {
    checkEntries(sizes.size)
    const entries = fs.readdirSync(diskPath(directory), { withFileTypes: true })
    const follows = isInChart || entries.some(({ name }) => name === 'Chart.yaml')
    for (const entry of entries.filter(({ name }) => name !== '.git' && name !== 'node_modules')) {
      const file = `${directory}/${entry.name}`
      const stats = stat(file)
      if (stats?.isFile()) sizes.set(file, stats.size)
      else if (entry.isDirectory() || (follows && stats?.isDirectory())) walk(file, follows)
      else if (entry.isSymbolicLink()) {
        sizes.set(file, 0)
        classes.set(file, { kind: 'link' })
      }
    }
  }
  const add = (directory: string) => {
    sizes.delete(directory)
    walk(directory, false)
    const unread = pathsToClassify(top, sizes).filter((file) => !classes.has(file))
    for (const [file, data] of read(unread)) classes.set(file, classifyFile(file, data))
  }
  add(top)
  const root = commonDirectory([...sizes.keys()])
  // An overlay's bases are usually outside of its directory. The iterator also visits what `add` finds.
  for (const found of classes.values()) {
    for (const other of 'resources' in found ? found.resources : []) {
      const isListed = other.startsWith(`${top}/`) && classes.get(other)?.kind !== 'link'
      const stats = isListed ? undefined : stat(other)
      if (stats?.isDirectory()) add(other)
      else if (stats?.isFile()) sizes.set(other, stats.size)
    }
  }
  return { root, sizes, classes, read, diskPath }
}

/** Turns a failure to read an argument into an `OpenError` that names it. Returns a bug unchanged. */
export function readError(arg: string, error: unknown): unknown {
  const { code, message } = error as NodeJS.ErrnoException
  if (!code && !(error instanceof OpenError)) return error
  const reason = code === 'ENOENT' ? "It doesn't exist." : message
  return new OpenError(`Can't read ${arg === '-' ? 'standard input' : arg}. ${reason}`)
}
