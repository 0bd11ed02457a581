/** The errno codes of failed system calls, with their numbers and `strerror` messages. */
const errors = {
  EACCES: [13, 'Permission denied'],
  EBUSY: [16, 'Device or resource busy'],
  ECONNREFUSED: [111, 'Connection refused'],
  EEXIST: [17, 'File exists'],
  EFBIG: [27, 'File too large'],
  EINVAL: [22, 'Invalid argument'],
  EIO: [5, 'Input/output error'],
  EISDIR: [21, 'Is a directory'],
  ELOOP: [40, 'Too many levels of symbolic links'],
  ENAMETOOLONG: [36, 'File name too long'],
  ENODEV: [19, 'No such device'],
  ENOENT: [2, 'No such file or directory'],
  ENOSPC: [28, 'No space left on device'],
  ENOTDIR: [20, 'Not a directory'],
  ENOTEMPTY: [39, 'Directory not empty'],
  ENXIO: [6, 'No such device or address'],
  EPERM: [1, 'Operation not permitted'],
  EROFS: [30, 'Read-only file system'],
  ETXTBSY: [26, 'Text file busy'],
  EXDEV: [18, 'Invalid cross-device link'],
} as const

export type Errno = keyof typeof errors

export function errorText(errno: Errno): string {
  return errors[errno][1]
}

export function errorNumber(errno: Errno): number {
  return errors[errno][0]
}

export type FileResult<T = undefined> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly error: Errno }

export function fail(error: Errno): { readonly ok: false; readonly error: Errno } {
  return { ok: false, error }
}

export const done: FileResult = { ok: true, value: undefined }
