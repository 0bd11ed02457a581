import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { bytesOf } from '../../../std/bytes'
import { type Errno, errorText, type FileResult } from '../../files/errno'
import type { FileNode } from '../../files/node'
import type { Process } from '../../shell/process'
import { GoFlags } from '../servers/go'

const newFileContent = 'mount-tester new file\n'
/** Linux's `OVERLAYFS_SUPER_MAGIC`, the file system type that `statfs` returns for overlayfs. */
const overlayMagic = 2_035_054_128
const pollSeconds = 2

/**
 * `agnhost mounttest`: creates and reads files, and prints their file system type, mode and owner.
 * The checks run in a fixed order, whatever the order of the flags.
 */
export function* mounttest(process: Process, args: readonly string[]): Task<number> {
  const flags = new GoFlags(args)
  const { files } = process
  files.umask = 0
  let code = 0
  const report = function* <T>(
    flagName: string,
    inspect: (path: string) => FileResult<T>,
    format: (path: string, value: T) => string,
    errorPrefix: string,
  ): Task<void> {
    const path = flags.text(flagName)
    if (path === '') return
    const found = inspect(path)
    if (found.ok) yield* process.print(`${format(path, found.value)}\n`)
    else {
      yield* process.print(
        `${errorPrefix.replace('PATH', quote(path))}: ${goErrorText(found.error)}\n`,
      )
      code = 1
    }
  }
  yield* report(
    'fs_type',
    (path) => files.find(path),
    (path, resolved) => {
      const kind = resolved.mount.source === 'tmpfs' ? 'tmpfs' : overlayMagic
      return `mount type of ${quote(path)}: ${kind}`
    },
    'error from statfs(PATH)',
  )
  for (const mode of ['0644', '0666', '0660', '0777']) {
    const path = flags.text(`new_file_${mode}`)
    if (path === '') continue
    const written = files.write(path, newFileContent, Number.parseInt(mode, 8))
    if (written.ok) code = (yield* printContent(process, path)) || code
    else {
      const reason = `open ${path}: ${goErrorText(written.error)}`
      yield* process.print(`error writing new file ${quote(path)}: ${reason}\n`)
      code = 1
    }
  }
  const stat = (path: string) => files.stat(path)
  yield* report(
    'file_mode',
    stat,
    (path, node) => `mode of file ${quote(path)}: ${formatFileMode(node)}`,
    'error from Stat(PATH)',
  )
  yield* report(
    'file_perm',
    stat,
    (path, { mode }) => `perms of file ${quote(path)}: -${formatPermissions(mode)}`,
    'error from Stat(PATH)',
  )
  yield* report(
    'file_owner',
    stat,
    (path, { uid, gid }) => {
      return `owner UID of ${quote(path)}: ${uid}\nowner GID of ${quote(path)}: ${gid}`
    },
    'error from stat(PATH)',
  )
  const contentPath = flags.text('file_content')
  if (contentPath !== '') code = (yield* printContent(process, contentPath)) || code
  const polledPath = flags.text('file_content_in_loop')
  if (polledPath !== '') code = (yield* pollContent(process, polledPath, flags)) || code
  return code
}

function* printContent(process: Process, path: string): Task<number> {
  const read = process.files.read(path)
  if (!read.ok) {
    const reason = `open ${path}: ${goErrorText(read.error)}`
    yield* process.print(`error reading file content for ${quote(path)}: ${reason}\n`)
    return 1
  }
  yield* process.write(`${bytesOf(`content of file ${quote(path)}: `)}${read.value}\n`)
  return 0
}

/** Implements `--file_content_in_loop`: polls a file so that a test can observe updates to it. */
function* pollContent(process: Process, path: string, flags: GoFlags): Task<number> {
  const { computer, files } = process
  const deadline = computer.now() + seconds(flags.number('retry_time', 180))
  const stopsOnMatch = flags.boolean('break_on_expected_content', true)
  let code = 0
  while (computer.now() < deadline) {
    const read = files.read(path)
    code = read.ok ? 0 : 1
    if (read.ok) {
      yield* printContent(process, path)
      if (stopsOnMatch && read.value === newFileContent) return 0
      if (stopsOnMatch)
        yield* process.print(`Unexpected content. Expected: ${newFileContent}. Retrying\n`)
    } else {
      yield* process.print(
        `Error reading file ${path}: open ${path}: ${goErrorText(read.error)}, retrying\n`,
      )
    }
    yield* wait(computer.sleep(seconds(pollSeconds)))
  }
  return code
}

function quote(path: string): string {
  return JSON.stringify(path)
}

/** Returns the message for an errno as Go prints it, starting with a lowercase letter. */
export function goErrorText(error: Errno): string {
  const text = errorText(error)
  return text[0]?.toLowerCase() + text.slice(1)
}

/** Formats a file's type and mode like Go's `FileMode.String`. */
function formatFileMode({ type, mode }: FileNode): string {
  const kind = type === 'folder' ? 'd' : type === 'link' ? 'L' : ''
  const special = [
    [0o4000, 'u'],
    [0o2000, 'g'],
    [0o1000, 't'],
  ] as const
  const prefix = kind + special.map(([bit, char]) => ((mode & bit) === 0 ? '' : char)).join('')
  return (prefix || '-') + formatPermissions(mode)
}

function formatPermissions(mode: number): string {
  return [...'rwxrwxrwx'].map((char, i) => (((mode >> (8 - i)) & 1) === 1 ? char : '-')).join('')
}
