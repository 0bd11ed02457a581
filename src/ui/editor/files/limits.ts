import { isDockerfile } from '#engine/lab/commands/dockerfile'
import { isScriptName } from '../controller/names'

/** The file extensions that count as manifests when the user drops or opens files. */
export const MANIFEST_EXTENSIONS: readonly string[] = ['.yaml', '.yml', '.json']
/** Matches the extensions of text files that may be part of a Dockerfile's build context. */
const BUILD_CONTEXT_EXTENSIONS =
  /\.(c|cfg|conf|cs|css|env|go|html?|ini|java|js|jsx|lock|md|mjs|mod|php|properties|py|rb|rs|sh|sql|sum|toml|ts|tsx|txt|xml)$/i

/**
 * Selects the files to open: only the manifests, or all text files if there is a Dockerfile or no
 * manifest among them. A script also opens, unless it only came with a directory.
 */
export function readableFiles<T extends { readonly name: string }>(
  files: readonly T[],
): readonly T[] {
  const isManifest = ({ name }: T) =>
    MANIFEST_EXTENSIONS.some((end) => name.toLowerCase().endsWith(end))
  const isBuild = ({ name }: T) => isDockerfile(name, '')
  const isScript = ({ name }: T) => isScriptName(name) && !name.includes('/')
  if (files.some(isManifest) && !files.some(isBuild)) {
    return files.filter((file) => isManifest(file) || isScript(file))
  }
  return files.filter(
    (file) => isManifest(file) || isBuild(file) || BUILD_CONTEXT_EXTENSIONS.test(file.name),
  )
}

/** Whether the file needs a tab of its own, in which it is built or run. */
export const isBuildOrScript = ({ name }: { readonly name: string }): boolean =>
  isDockerfile(name, '') || isScriptName(name)

export const FILES_MAX = 20
/** The size limit for an opened file, equal to the most that Apply sends at once. */
export const FILE_BYTES_MAX = 2 * 1024 * 1024
