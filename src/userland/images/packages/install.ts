import { newProgram } from '../../files/node'
import type { Process } from '../../shell/process'

/**
 * Adds a package's programs to a directory of the container. Returns false if the user is not root,
 * the root file system is read-only, or the directory is missing.
 */
export function install(
  { files, computer }: Process,
  names: readonly string[],
  folder: string,
  owner: string,
): boolean {
  const own = [...computer.files.mounts].find(({ at }) => at === '')
  if (!own || own.readOnly || files.user.uid !== 0) return false
  for (const name of names) {
    const path = `${folder}/${name}`
    const found = files.find(path)
    if (!found.ok) return false
    const { mount, segments } = found.value
    mount.tree.put(
      segments.slice(0, -1),
      name,
      newProgram(owner + name, { modified: computer.now() }),
    )
  }
  return true
}
