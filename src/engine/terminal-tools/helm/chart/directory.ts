import { parseIgnoreRules } from '../../../std/helm-ignore'
import { blockBytes } from '../../../std/tar-format'
import type { UserFiles } from '../../../userland/files/file-system'
import type { FileNode } from '../../../userland/files/node'
import { fileBytesMax, SizeBudget } from './archive'
import type { ChartFile } from './chart'
import { fileText, withoutBom } from './decode'
import { HelmError, orPathError } from './error'

/** Reads the files that `.helmignore` leaves, and follows symbolic links. Helm's `LoadDir`. */
export function readChartDirectory(files: UserFiles, path: string): ChartFile[] {
  const top = orPathError(`stat ${path}`, files.realPath(path))
  const ignoreFile = files.read(`${top}/.helmignore`)
  const rules = parseIgnoreRules(ignoreFile.ok ? fileText(ignoreFile.value) : '')
  if (!rules) throw new HelmError('.helmignore: double-star (**) syntax is not supported')
  const budget = new SizeBudget()
  const read = (prefix: string, ancestors: readonly FileNode[]): ChartFile[] =>
    orPathError(`open ${top}/${prefix}`, files.list(`${top}/${prefix}`)).flatMap((entry) => {
      const name = prefix + entry
      const file = `${top}/${name}`
      const node = orPathError(`error evaluating symlink ${file}`, files.stat(file))
      // Every entry counts, as in an archive, since links can multiply empty directories.
      budget.spend(blockBytes)
      if (rules.some((ignores) => ignores(name, node.type === 'folder'))) return []
      if (ancestors.includes(node))
        throw new HelmError(`${file}: too many levels of symbolic links`)
      if (node.type === 'folder') return read(`${name}/`, [...ancestors, node])
      if (node.type !== 'file') {
        throw new HelmError(`cannot load irregular file ${file} as it has file mode type bits set`)
      }
      const data = orPathError(`error reading ${name}: open ${file}`, files.read(file))
      budget.spend(data.length)
      if (data.length <= fileBytesMax) return [{ name, data: withoutBom(data) }]
      throw new HelmError(
        `chart file "${entry}" is larger than the maximum file size ${fileBytesMax}`,
      )
    })
  return read('', [])
}
