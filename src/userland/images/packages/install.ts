import { newProgram } from '../../files/node'
import type { Process } from '../../shell/process'

/**
 * Adds a package's programs to a directory of the container. Returns false if the user is not root,
 * the root file system is read-only, or the directory is missing.
 */
export function installPrograms(
  { files, computer }: Process,
  names: readonly string[],
  directory: string,
  prefix: string,
): boolean {
  const rootMount = [...computer.files.mounts].find(({ at }) => at === '')
  if (!rootMount || rootMount.readOnly || files.user.uid !== 0) return false
  for (const name of names) {
    const path = `${directory}/${name}`
    const found = files.find(path)
    if (!found.ok) return false
    const { mount, segments } = found.value
    mount.tree.put(
      segments.slice(0, -1),
      name,
      newProgram(prefix + name, { modified: computer.now() }),
    )
  }
  return true
}
