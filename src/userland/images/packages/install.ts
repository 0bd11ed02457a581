import { newProgram } from '../../files/node'
import type { Process } from '../../shell/process'

/** Puts the programs of a package into the container; false when there is no right or no room. */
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
