import type { UserFiles } from './file-system'

const muslLoader = '/lib/ld-musl-x86_64.so.1'

/** Whether a container has musl instead of glibc, as Alpine does. The look counts as no missing file. */
export function usesMusl(files: UserFiles): boolean {
  const found = files.find(muslLoader)
  return found.ok && found.value.node !== undefined
}
