import type { HomeFile } from '../../lab/runs/outcome'
import { editableSizeMax, isChartFile } from '../../terminal-tools/workstation/synced-files'
import type { UserFiles } from '../../userland/files/file-system'

/**
 * The size limit for recording a file's content. Notes, scripts, keys and manifests are far
 * smaller. A larger file is listed without its content.
 */
const contentBytesMax = 64 * 1024
/** The limit on the total size of all recorded file contents. */
const totalBytesMax = 2 * 1024 * 1024
/** The hidden files that users write themselves. */
const userSettings = ['.bashrc', '.dockerignore', '.vimrc']
const filesMax = 1_000

/**
 * Recursively lists the regular files in a working directory. Its own hidden files are skipped, because
 * they hold configuration that the simulator generates, such as the kubeconfig. A chart keeps
 * larger files: a public chart's values.yaml often exceeds 100 kB.
 */
export function listFiles(
  files: UserFiles,
  shouldInclude: (path: string, content: string) => boolean,
): readonly HomeFile[] {
  const found: HomeFile[] = []
  let bytesLeft = totalBytesMax
  const directories = ['']
  for (const directory of directories) {
    const isInChart = isChartFile(files, '.', directory)
    const bytesMax = isInChart ? editableSizeMax : contentBytesMax
    const names = files.list(directory || '.')
    for (const name of names.ok ? names.value : []) {
      if (found.length + directories.length > filesMax) return found
      const path = directory + name
      const node = files.stat(path, false)
      if ((path.startsWith('.') && !isInChart && !userSettings.includes(path)) || !node.ok) continue
      if (node.value.type === 'folder') directories.push(`${path}/`)
      if (node.value.type !== 'file' || !shouldInclude(path, node.value.content)) continue
      const { content, mode } = node.value
      const fits = content.length <= Math.min(bytesMax, bytesLeft)
      if (fits) bytesLeft -= content.length
      found.push(fits ? { path, mode, content } : { path, mode })
    }
  }
  return found
}
