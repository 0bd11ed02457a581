// Reports when a file's content is used. Code that needs only its size calls `peekContent`.
import type { Bytes } from '../../std/bytes'

/** The part of a `RegularFile` that is watched. */
interface FileData {
  content: Bytes
}

export interface ContentWatcher {
  onRead(): void
  /** Called when the file gets other content, which ends the watch. */
  onReplace(): void
}

const watchedContents = new WeakMap<FileData, Bytes>()

/** Reports every access to the file's present `content`, including a copy of its node. */
export function watchContent(file: FileData, watcher: ContentWatcher): void {
  const content = peekContent(file)
  watchedContents.set(file, content)
  Object.defineProperty(file, 'content', {
    get() {
      watcher.onRead()
      return content
    },
    set(value: Bytes) {
      watchedContents.delete(file)
      Object.defineProperty(file, 'content', { value, writable: true })
      watcher.onReplace()
    },
  })
}

/** Returns a file's `content` without reporting a read. A simulated program may use only its length. */
export const peekContent = (file: FileData): Bytes => watchedContents.get(file) ?? file.content
