import { checkEntries } from '#engine/import-export/app/limits'
import type { NamedFile } from '../../session/owners/features'
import type { OpeningProgress } from '../app/opening'

/** Bounds a loop of symbolic links. */
const DEPTH_MAX = 32
/** The large directories that never hold an app. */
const SKIPPED = ['.git', 'node_modules']

/** Returns the dropped files, walking directories in name order. */
export async function filesOfEntries(
  entries: readonly FileSystemEntry[],
  progress: OpeningProgress,
): Promise<readonly NamedFile[]> {
  const found: NamedFile[] = []
  let seen = 0
  const walk = async (entry: FileSystemEntry, depth: number): Promise<void> => {
    seen += 1
    checkEntries(seen)
    await progress.report()
    if (isFile(entry)) {
      // A broken link in a folder mustn't stop the other files.
      const file = await fileOf(entry).catch(() => undefined)
      if (file) found.push(toNamedFile(file, entry.fullPath))
    } else if (isDirectory(entry) && depth < DEPTH_MAX && !SKIPPED.includes(entry.name)) {
      const children = await childrenOf(entry)
      for (const child of children.sort((a, b) => (a.name < b.name ? -1 : 1))) {
        await walk(child, depth + 1)
      }
    }
  }
  for (const entry of entries) await walk(entry, 0)
  return found
}

function isFile(entry: FileSystemEntry): entry is FileSystemFileEntry {
  return entry.isFile
}

function isDirectory(entry: FileSystemEntry): entry is FileSystemDirectoryEntry {
  return entry.isDirectory
}

function fileOf(entry: FileSystemFileEntry): Promise<File> {
  return new Promise((resolve, reject) => entry.file(resolve, reject))
}

export function toNamedFile(file: File, path: string): NamedFile {
  return {
    name: path.replace(/^\//, ''),
    size: file.size,
    arrayBuffer: () => file.arrayBuffer(),
    slice: (start, end) => file.slice(start, end),
  }
}

/** Lists a directory. `readEntries` returns the entries in batches and ends with an empty batch. */
async function childrenOf(directory: FileSystemDirectoryEntry): Promise<FileSystemEntry[]> {
  const reader = directory.createReader()
  const all: FileSystemEntry[] = []
  for (;;) {
    const batch = await new Promise<FileSystemEntry[]>((resolve, reject) => {
      reader.readEntries(resolve, reject)
    })
    if (batch.length === 0) return all
    all.push(...batch)
  }
}
