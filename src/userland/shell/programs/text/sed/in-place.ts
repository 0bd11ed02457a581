import type { Task } from '../../../../../sim/task'
import type { Bytes } from '../../../../files/bytes'
import { errorText } from '../../../../files/errno'
import type { Process } from '../../../process'

const letters = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789'
const lettersMin = 6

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
    { length: lettersMin },
    () => letters[process.computer.random(letters.length)],
  )
  const folder = name.includes('/') ? name.slice(0, name.lastIndexOf('/') + 1) : './'
  const beside = isGnu ? `${folder}sed${random.join('')}` : `${name}${random.join('')}`
  const written = files.write(beside, text, found.ok ? found.value.mode : undefined)
  if (!written.ok) {
    const what = isGnu
      ? `couldn't open temporary file ${beside}`
      : `can't create temp file '${beside}'`
    yield* process.reportError(`${what}: ${errorText(written.error)}`)
    return isGnu ? 4 : 1
  }
  if (found.ok) files.changeOwner(beside, found.value.uid, found.value.gid)
  if (suffix !== '') {
    const kept = suffix.includes('*') ? suffix.replaceAll('*', name) : name + suffix
    files.rename(name, kept)
  }
  const moved = files.rename(beside, name)
  if (moved.ok) return 0
  files.remove(beside)
  const what = isGnu ? `cannot rename ${beside}` : `can't move '${beside}' to '${name}'`
  yield* process.reportError(`${what}: ${errorText(moved.error)}`)
  return isGnu ? 4 : 1
}
