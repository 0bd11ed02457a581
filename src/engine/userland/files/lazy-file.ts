// Files whose content is costly to generate and rarely read, such as certificates.
import type { FileContent, PkiFileReader } from '../../api/pki/files'
import { type Bytes, bytesOf, textOf } from '../../std/bytes'
import type { UserFiles } from './file-system'
import { type FileMetadata, type FileNode, newFile, type RegularFile } from './node'

/** The source of each lazy file. A copy of the file node has plain content and no entry. */
const sources = new WeakMap<FileNode, FileContent>()

/** Creates a regular file whose content is `source.toString()`, generated on the first read. */
export function newLazyFile(source: FileContent, metadata?: Partial<FileMetadata>): RegularFile {
  let content: Bytes | undefined
  const file: RegularFile = Object.defineProperty(newFile('', metadata), 'content', {
    get: () => (content ??= bytesOf(source.toString())),
    set: (bytes: Bytes) => {
      content = bytes
      sources.delete(file)
    },
  })
  sources.set(file, source)
  return file
}

/**
 * Returns a function that reads files without generating a lazy file's content: it returns the
 * file's source, or the text of any other file.
 */
export function lazyReader(files: UserFiles): PkiFileReader {
  return (path) => {
    const opened = files.open(path, 'read')
    if (!opened.ok || opened.value.node.type !== 'file') return undefined
    return sources.get(opened.value.node) ?? textOf(opened.value.node.content)
  }
}
