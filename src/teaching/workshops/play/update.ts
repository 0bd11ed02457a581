// Replaces the files that `install` wrote with those of a workshop's later version.
import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import type { LabChannel } from '#engine/lab/lab'
import { type Bytes, bytesOf, toByteArray } from '#engine/std/bytes'
import { formatCommandLine } from '#engine/std/command-line'
import type { Workshop } from '../format/workshop'
import { homePath, isScript, onMachine, runFiles, writeCommand } from './install'
import { runLine } from './lines'

export interface InstalledFile {
  readonly data: Bytes
  readonly chmod?: string | undefined
}

const workerPrefix = 'node01:'
/** Only `writeDirectory` takes binary files, and it needs a directory that doesn't exist yet. */
const staging = '.workshop-update'

/** By location: a path that is absolute or begins at the home directory, or `node01:` and a path. */
export function installedFiles(workshop: Workshop): ReadonlyMap<string, InstalledFile> {
  const files = new Map<string, InstalledFile>()
  for (const file of runFiles(workshop))
    files.set(homePath(workshop, file.name), { ...file, chmod: isScript(file) ? '+x' : undefined })
  for (const { path, target, chmod, isOnWorker } of workshop.assets) {
    const { data } = files.get(homePath(workshop, path))!
    files.set(isOnWorker ? workerPrefix + target : target, { data, chmod })
  }
  return files
}

const parseLocation = (location: string) => ({
  isOnWorker: location.startsWith(workerPrefix),
  target: location.startsWith(workerPrefix) ? location.slice(workerPrefix.length) : location,
})

/** The file's SHA-256. Empty for a missing file. */
export const checksumOf = (file: InstalledFile | undefined): string =>
  file ? bytesToHex(sha256(toByteArray(file.data))) : ''

/** Like `checksumOf`, for the file that the run has now. Undefined if it can't be read. */
export async function readChecksum(lab: LabChannel, location: string): Promise<string | undefined> {
  const found = await lab.inspect({ kind: 'fileText', path: location })
  if (found?.kind === 'fileText') return checksumOf({ data: bytesOf(found.text) })
  const { isOnWorker, target } = parseLocation(location)
  const word = formatCommandLine([target])
  const line = onMachine(isOnWorker, `[ ! -e ${word} ] || sha256sum <${word}`)
  const { code, output } = await runLine(lab, line)
  return code === 0 ? (/[\da-f]{64}/.exec(output)?.[0] ?? '') : undefined
}

/** Without `file`, it removes the file. Returns an error message on failure. */
export async function replaceFile(
  lab: LabChannel,
  location: string,
  file: InstalledFile | undefined,
): Promise<string | undefined> {
  const { isOnWorker, target } = parseLocation(location)
  // Removing comes first, so that the write doesn't follow a link of `prepareDirectory`.
  let line = onMachine(isOnWorker, formatCommandLine(['rm', '-f', target]))
  if (file) {
    const path = `${staging}-${checksumOf(file)}`
    await lab.command([{ type: 'writeDirectory', path, files: [{ name: 'new', data: file.data }] }])
    const write = writeCommand({ target, isOnWorker, chmod: file.chmod })
    line = `[ -f ${path}/new ] && ${line} && ${write} <${path}/new && rm -r ${path}`
  }
  const { code, output } = await runLine(lab, line)
  return code === 0 ? undefined : `${location} wasn't updated. ${output}`
}
