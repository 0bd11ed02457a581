import { isDockerfile } from '../../../lab/dockerfile'

/** What is read from dropped or chosen files. */
export const FILE_ENDINGS: readonly string[] = ['.yaml', '.yml', '.json']
/** What lies beside a Dockerfile and is text. */
const CONTEXT_ENDINGS =
  /\.(c|cfg|conf|cs|css|env|go|html?|ini|java|js|jsx|lock|md|mjs|mod|php|properties|py|rb|rs|sh|sql|sum|toml|ts|tsx|txt|xml)$/i

/** Manifests; with a Dockerfile among the files, or no manifest, every other text too. */
export function readableFiles<T extends { readonly name: string }>(
  files: readonly T[],
): readonly T[] {
  const isManifest = ({ name }: T) => FILE_ENDINGS.some((end) => name.toLowerCase().endsWith(end))
  const isBuild = ({ name }: T) => isDockerfile(name, '')
  const manifests = files.filter(isManifest)
  if (manifests.length > 0 && !files.some(isBuild)) return manifests
  return files.filter(
    (file) => isManifest(file) || isBuild(file) || CONTEXT_ENDINGS.test(file.name),
  )
}
export const FILES_MAX = 20
/** As much as Apply sends at once. */
export const FILE_BYTES_MAX = 2 * 1024 * 1024
/** Entries of folders that are looked at, and how deep. */
export const ENTRIES_MAX = 2000
export const FOLDER_DEPTH_MAX = 8
