// Swap files: `swapon(2)` and `swapoff(2)`. No page is ever swapped out.
import { done, type FileResult, fail } from '../files/errno'
import { fileSize } from '../files/extents'
import type { UserFiles } from '../files/file-system'
import type { RegularFile } from '../files/node'
import type { FileTree } from '../files/tree'

export const pageBytes = 4_096
/** The end of a swap area's first page, which `mkswap` writes. */
export const swapSignature = 'SWAPSPACE2'

export interface SwapArea {
  /** The file's path on the machine. */
  readonly path: string
  readonly bytes: number
  readonly priority: number
  readonly file: RegularFile
  readonly tree: FileTree
}

/** Returns the usable size of a swap file: its whole pages, without the header. */
export const swapBytesOf = (size: number): number => size - (size % pageBytes) - pageBytes

/** Returns why a file can't be a swap area, in the words of `swapon`. Undefined if it can. */
export function validateSwapFile({ content, extents }: RegularFile): string | undefined {
  if (extents?.some(({ kind }) => kind === 'hole')) return 'skipping - it appears to have holes.'
  return content.endsWith(swapSignature, pageBytes) ? undefined : 'read swap header failed'
}

export class SwapAreas {
  active: readonly SwapArea[] = []
  readonly #onEnable: () => void

  constructor(onEnable: () => void) {
    this.#onEnable = onEnable
  }

  get totalBytes(): number {
    return this.active.reduce((sum, { bytes }) => sum + bytes, 0)
  }

  enable(files: UserFiles, path: string): FileResult {
    const found = files.find(path)
    if (!found.ok) return found
    const { node: file, mount, segments } = found.value
    const { tree, source = '' } = mount
    if (file?.type !== 'file' || !source.startsWith('/dev/') || validateSwapFile(file))
      return fail('EINVAL')
    if (tree.swapFiles?.has(file)) return fail('EBUSY')
    tree.swapFiles ??= new Set()
    tree.swapFiles.add(file)
    const bytes = swapBytesOf(fileSize(file))
    const priority = (this.active.at(-1)?.priority ?? -1) - 1
    this.active = [...this.active, { path: `/${segments.join('/')}`, bytes, priority, file, tree }]
    this.#onEnable()
    return done
  }

  disable(area: SwapArea): void {
    area.tree.swapFiles?.delete(area.file)
    this.active = this.active.filter((other) => other !== area)
  }
}
