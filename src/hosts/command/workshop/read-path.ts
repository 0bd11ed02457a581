// Reads the workshops that a path names: a folder, an archive, an `index.json` or one page.
import fs from 'node:fs'
import path from 'node:path'
import { archiveName } from '#engine/import-export/app/archive'
import { checkArchiveSize, checkEntries, OpenError } from '#engine/import-export/app/limits'
import { type Folder, isMarkdown, readFolder } from '#teaching/workshops/format/files'
import type { WorkshopFiles } from '#teaching/workshops/format/workshop'
import { listArchive } from '../what-if/list-source'

/** Throws an `OpenError`, or an error of the file system. A page comes without the files beside it. */
export function readPath(given: string): Promise<WorkshopFiles> {
  const stats = fs.statSync(given)
  const name = path.basename(given)
  if (stats.isDirectory()) return readFolder(listFolder(given))
  if (/^(index\.json|kubarium\.ya?ml)$/i.test(name))
    return readFolder(listFolder(path.dirname(given)))
  checkArchiveSize(stats.size)
  if (archiveName.test(name))
    return readFolder(listArchive(`${name.replace(archiveName, '')}/`, fs.readFileSync(given)))
  if (!isMarkdown(name)) throw new OpenError('Name a folder, an archive or a Markdown file.')
  const root = path.parse(name).name
  const file = `${root}/${name}`
  return readFolder({
    root,
    sizes: new Map([[file, stats.size]]),
    read: () => new Map([[file, fs.readFileSync(given)]]),
  })
}

/** The nearest directory with a `kubarium.yaml`. Undefined if a repository's top comes first. */
export function findCourseRoot(directory: string): string | undefined {
  const has = (name: string) => fs.existsSync(path.join(directory, name))
  if (has('kubarium.yaml') || has('kubarium.yml')) return directory
  const parent = path.dirname(directory)
  return has('.git') || parent === directory ? undefined : findCourseRoot(parent)
}

/** Follows only the links to files inside the folder, because an export publishes what it reads. */
function listFolder(given: string): Folder {
  const folder = fs.realpathSync(given)
  const root = path.basename(folder) || 'workshop'
  const diskPath = (file: string) => path.join(folder, file.slice(root.length))
  const sizes = new Map<string, number>()
  const directories = [root]
  for (const directory of directories) {
    checkEntries(sizes.size + directories.length)
    for (const entry of fs.readdirSync(diskPath(directory), { withFileTypes: true })) {
      const file = `${directory}/${entry.name}`
      if (entry.isDirectory() && !/^(\.git|node_modules)$/.test(entry.name)) directories.push(file)
      const stats = fs.existsSync(diskPath(file)) ? fs.statSync(diskPath(file)) : undefined
      if (stats?.isFile() && fs.realpathSync(diskPath(file)).startsWith(folder + path.sep))
        sizes.set(file, stats.size)
    }
  }
  return {
    root,
    sizes,
    read: (files) => new Map(files.map((file) => [file, fs.readFileSync(diskPath(file))])),
  }
}
