/** Whether a file's content is only Git LFS's reference to the real content. */
export const isLfsPointer = (content: string): boolean =>
  content.startsWith('version https://git-lfs.github.com/spec/')
