import type { Bytes } from '../../../files/bytes'
import { errorText } from '../../../files/errno'
import type { FileNode } from '../../../files/node'
import type { Process } from '../../process'

interface Look {
  /** A message for standard error if the file was truncated, replaced, created or deleted. */
  readonly told?: string | undefined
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
  readonly #isNamed: boolean
  #node: FileNode | undefined
  #seen: Bytes

  constructor(process: Process, name: string, isNamed: boolean) {
    this.name = name
    this.#process = process
    this.#isNamed = isNamed
    const found = process.files.stat(name)
    this.#node = found.ok ? found.value : undefined
    this.#seen = contentOf(this.#node)
  }

  /**
   * Whether the file is a device such as /dev/null that is not followed by name. It never has new
   * content.
   */
  get isIdle(): boolean {
    return !this.#isNamed && this.#node?.type === 'device'
  }

  look(): Look {
    const found = this.#process.files.stat(this.name)
    const node = found.ok ? found.value : undefined
    if (!found.ok && !this.#isNamed) return this.#grown()
    if (node === this.#node) return this.#grown()
    const content = contentOf(node)
    // The first write to a file from the container image copies it. Treat the copy as the same
    // file.
    const isSame = this.#node !== undefined && content.startsWith(this.#seen)
    if (!this.#isNamed && !isSame) return this.#grown()
    const was = this.#node
    this.#node = node
    if (isSame && node) return this.#grown()
    this.#seen = ''
    const isGnu = this.#process.style === 'gnu'
    if (!found.ok) {
      const what = isGnu
        ? `'${this.name}' has become inaccessible`
        : `${this.name} has been renamed or deleted`
      return { told: `${what}: ${errorText(found.error)}`, bytes: '' }
    }
    const what = was ? 'been replaced' : 'appeared'
    const told = isGnu
      ? `'${this.name}' has ${what};  following new file`
      : `${this.name} has ${what}; following end of new file`
    return { told, bytes: this.#grown().bytes }
  }

  #grown(): Look {
    const content = contentOf(this.#node)
    const isCut = content.length < this.#seen.length
    const bytes = content.slice(isCut ? 0 : this.#seen.length)
    this.#seen = content
    return { told: isCut ? `${this.name}: file truncated` : undefined, bytes }
  }
}

function contentOf(node: FileNode | undefined): Bytes {
  return node?.type === 'file' ? node.content : ''
}
