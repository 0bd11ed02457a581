// Answers the download of `git clone`, whose format `lab/host/clone.ts` describes.
import type { CloneRequest } from '#engine/lab/host/clone'
import { type DownloadResult, downloadBytesMax, tooLarge } from '#engine/lab/host/download'
import { type Bytes, textOf } from '#engine/std/bytes'
import { blockBytes, encodeTarMember } from '#engine/std/tar-format'
import {
  downloadsMax,
  GitHubError,
  type GitHubGet,
  linkMode,
  listRepository,
  RepositoryFiles,
} from './github'

/** A course can have hundreds of screenshots, and each is a request. A small site keeps its pictures. */
const mediaFilesMax = 20
const mediaName = /\.(gif|jpe?g|mov|mp[34]|od[pt]|pdf|png|pptx?|svg|web[mp])$/i

interface ListedFile {
  readonly path: string
  readonly size?: number
  /** Git's mode, such as `100755`. If undefined, a file with a shebang is executable. */
  readonly mode?: string
}

export async function cloneFromGitHub(
  { name, ref }: CloneRequest,
  get: GitHubGet,
): Promise<DownloadResult> {
  try {
    const listing = await listRepository({ name, parts: [ref] }, get)
    const files = new RepositoryFiles(name, listing, get)
    const blobs = listing.entries.filter(({ type }) => type === 'blob')
    return await packClone(blobs, (paths) => files.read(paths))
  } catch (error) {
    if (!(error instanceof GitHubError)) throw error
    return { reason: 'network', message: error.message }
  }
}

/** Packs the smallest files that fit one download. `read` returns their contents by path. */
export async function packClone(
  files: readonly ListedFile[],
  read: (paths: readonly string[]) => Promise<ReadonlyMap<string, Bytes>>,
): Promise<DownloadResult> {
  const others = files.filter(({ path }) => !mediaName.test(path))
  const wanted = files.length - others.length > mediaFilesMax ? others : files
  const end = '\0'.repeat(2 * blockBytes)
  let bytes = files.reduce((sum, file) => sum + memberOf(file).length, end.length)
  if (wanted.length > downloadsMax || bytes > downloadBytesMax) {
    const message = `It has more than ${downloadsMax} files. Open the URL of one folder in the editor.`
    return { reason: 'size', message }
  }
  const kept: string[] = []
  for (const { path, size = 0 } of wanted.toSorted((a, b) => (a.size ?? 0) - (b.size ?? 0))) {
    bytes += size + blockBytes
    if (bytes <= downloadBytesMax) kept.push(path)
  }
  const contents = await read(kept)
  const body = files.map((file) => memberOf(file, contents.get(file.path))).join('') + end
  return body.length > downloadBytesMax
    ? tooLarge(downloadBytesMax)
    : { status: 200, contentType: 'application/x-tar', body }
}

function memberOf({ path, mode }: ListedFile, content?: Bytes): Bytes {
  const isExecutable = mode ? mode === '100755' : content?.startsWith('#!')
  const owner = { uid: 0, gid: 0, user: '', group: '', modified: 0 }
  const empty = { ...owner, path, mode: isExecutable ? 0o755 : 0o644, target: '', content: '' }
  if (content === undefined) return encodeTarMember({ ...empty, type: 'other' }, true)
  if (mode !== linkMode) return encodeTarMember({ ...empty, type: 'file', content }, true)
  return encodeTarMember({ ...empty, type: 'link', target: textOf(content) }, true)
}
