import type { Task } from '../../../../../sim/task'
import type { Bytes } from '../../../../../std/bytes'
import { errorText } from '../../../../files/errno'
import type { Process } from '../../../process'

const nameCharacters = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789'
const randomNameLength = 6

/**
 * Replaces a file as `sed -i` does: writes a temporary file in the same directory, then renames it.
 * This fails for a file that is itself a mount point. Returns the exit code.
 */
export function* replaceFile(
  process: Process,
  name: string,
  text: Bytes,
  suffix: string,
): Task<number> {
  const { files, style } = process
  const isGnu = style === 'gnu'
  const found = files.stat(name)
  const random = Array.from(
    { length: randomNameLength },
    () => nameCharacters[process.computer.random(nameCharacters.length)],
  )
  const directory = name.includes('/') ? name.slice(0, name.lastIndexOf('/') + 1) : './'
  const tempPath = isGnu ? `${directory}sed${random.join('')}` : `${name}${random.join('')}`
  const written = files.write(tempPath, text, found.ok ? found.value.mode : undefined)
  if (!written.ok) {
    const message = isGnu
      ? `couldn't open temporary file ${tempPath}`
      : `can't create temp file '${tempPath}'`
    yield* process.reportError(`${message}: ${errorText(written.error)}`)
    return isGnu ? 4 : 1
  }
  if (found.ok) files.changeOwner(tempPath, found.value.uid, found.value.gid)
  if (suffix !== '') {
    const backupPath = suffix.includes('*') ? suffix.replaceAll('*', name) : name + suffix
    files.rename(name, backupPath)
  }
  const moved = files.rename(tempPath, name)
  if (moved.ok) return 0
  files.remove(tempPath)
  const message = isGnu ? `cannot rename ${tempPath}` : `can't move '${tempPath}' to '${name}'`
  yield* process.reportError(`${message}: ${errorText(moved.error)}`)
  return isGnu ? 4 : 1
}
