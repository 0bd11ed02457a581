import type { Bytes } from '../../../../std/bytes'
import { errorText } from '../../../files/errno'
import type { FileNode } from '../../../files/node'
import type { Process } from '../../process'

interface FileUpdate {
  /** A message for standard error if the file was truncated, replaced, created or deleted. */
  readonly notice?: string | undefined
  /** The bytes that were added to the file since the last poll. */
  readonly bytes: Bytes
}

/** A file that `tail -f` polls for new content. */
export class FollowedFile {
  readonly name: string
  readonly #process: Process
  /**
   * True for `-F`, which follows whichever file currently has the name. Otherwise tail keeps
   * following the file that it first opened.
   */
  readonly #followsName: boolean
  #node: FileNode | undefined
  #seen: Bytes

  constructor(process: Process, name: string, followsName: boolean) {
    this.name = name
    this.#process = process
    this.#followsName = followsName
    const found = process.files.stat(name)
    this.#node = found.ok ? found.value : undefined
    this.#seen = contentOf(this.#node)
  }

  /**
   * Whether `tail -f` can skip polling the file: it is a device such as `/dev/null`, which never
   * grows, and `-F` is not set.
   */
  get isIdle(): boolean {
    return !this.#followsName && this.#node?.type === 'device'
  }

  poll(): FileUpdate {
    const found = this.#process.files.stat(this.name)
    const node = found.ok ? found.value : undefined
    if (!found.ok && !this.#followsName) return this.#readNewContent()
    if (node === this.#node) return this.#readNewContent()
    const content = contentOf(node)
    // Copy-on-write replaces an image file's node on the first write. `tail -f` must treat the copy
    // as the same file.
    const isSame = this.#node !== undefined && content.startsWith(this.#seen)
    if (!this.#followsName && !isSame) return this.#readNewContent()
    const previous = this.#node
    this.#node = node
    if (isSame && node) return this.#readNewContent()
    this.#seen = ''
    const isGnu = this.#process.style === 'gnu'
    if (!found.ok) {
      const event = isGnu
        ? `'${this.name}' has become inaccessible`
        : `${this.name} has been renamed or deleted`
      return { notice: `${event}: ${errorText(found.error)}`, bytes: '' }
    }
    const event = previous ? 'been replaced' : 'appeared'
    const notice = isGnu
      ? `'${this.name}' has ${event};  following new file`
      : `${this.name} has ${event}; following end of new file`
    return { notice, bytes: this.#readNewContent().bytes }
  }

  #readNewContent(): FileUpdate {
    const content = contentOf(this.#node)
    const isTruncated = content.length < this.#seen.length
    const bytes = content.slice(isTruncated ? 0 : this.#seen.length)
    this.#seen = content
    return { notice: isTruncated ? `${this.name}: file truncated` : undefined, bytes }
  }
}

function contentOf(node: FileNode | undefined): Bytes {
  return node?.type === 'file' ? node.content : ''
}
