import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { bytesOf } from '../../files/bytes'
import { type Errno, errorText, type FileResult } from '../../files/errno'
import type { FileNode } from '../../files/node'
import type { Process } from '../../shell/process'
import { GoFlags } from '../servers/go'

const content = 'mount-tester new file\n'
/** Linux's `OVERLAYFS_SUPER_MAGIC`, the file system type that `statfs` returns for overlayfs. */
const overlayMagic = 2_035_054_128
const pauseSeconds = 2

/**
 * `agnhost mounttest`: creates and reads files, and prints their file system type, mode and owner.
 * The checks run in a fixed order, whatever the order of the flags.
 */
export function* mounttest(process: Process, args: readonly string[]): Task<number> {
  const flags = new GoFlags(args)
  const { files } = process
  files.umask = 0
  let code = 0
  const tell = function* <T>(
    name: string,
    say: (path: string) => FileResult<T>,
    text: (path: string, value: T) => string,
    what: string,
  ): Task<void> {
    const path = flags.text(name)
    if (path === '') return
    const found = say(path)
    if (found.ok) yield* process.print(`${text(path, found.value)}\n`)
    else {
      yield* process.print(`${what.replace('PATH', quoted(path))}: ${goText(found.error)}\n`)
      code = 1
    }
  }
  yield* tell(
    'fs_type',
    (path) => files.find(path),
    (path, place) => {
      const kind = place.mount.source === 'tmpfs' ? 'tmpfs' : overlayMagic
      return `mount type of ${quoted(path)}: ${kind}`
    },
    'error from statfs(PATH)',
  )
  for (const mode of ['0644', '0666', '0660', '0777']) {
    const path = flags.text(`new_file_${mode}`)
    if (path === '') continue
    const written = files.write(path, content, Number.parseInt(mode, 8))
    if (written.ok) code = (yield* printContent(process, path)) || code
    else {
      const why = `open ${path}: ${goText(written.error)}`
      yield* process.print(`error writing new file ${quoted(path)}: ${why}\n`)
      code = 1
    }
  }
  const stat = (path: string) => files.stat(path)
  yield* tell(
    'file_mode',
    stat,
    (path, node) => `mode of file ${quoted(path)}: ${modeText(node)}`,
    'error from Stat(PATH)',
  )
  yield* tell(
    'file_perm',
    stat,
    (path, { mode }) => `perms of file ${quoted(path)}: -${rights(mode)}`,
    'error from Stat(PATH)',
  )
  yield* tell(
    'file_owner',
    stat,
    (path, { uid, gid }) => {
      return `owner UID of ${quoted(path)}: ${uid}\nowner GID of ${quoted(path)}: ${gid}`
    },
    'error from stat(PATH)',
  )
  const shown = flags.text('file_content')
  if (shown !== '') code = (yield* printContent(process, shown)) || code
  const watched = flags.text('file_content_in_loop')
  if (watched !== '') code = (yield* watch(process, watched, flags)) || code
  return code
}

function* printContent(process: Process, path: string): Task<number> {
  const read = process.files.read(path)
  if (!read.ok) {
    const why = `open ${path}: ${goText(read.error)}`
    yield* process.print(`error reading file content for ${quoted(path)}: ${why}\n`)
    return 1
  }
  yield* process.write(`${bytesOf(`content of file ${quoted(path)}: `)}${read.value}\n`)
  return 0
}

/** Implements `--file_content_in_loop`: polls a file so that a test can observe updates to it. */
function* watch(process: Process, path: string, flags: GoFlags): Task<number> {
  const { computer, files } = process
  const until = computer.now() + seconds(flags.number('retry_time', 180))
  const ends = flags.is('break_on_expected_content', true)
  let code = 0
  while (computer.now() < until) {
    const read = files.read(path)
    code = read.ok ? 0 : 1
    if (read.ok) {
      yield* printContent(process, path)
      if (ends && read.value === content) return 0
      if (ends) yield* process.print(`Unexpected content. Expected: ${content}. Retrying\n`)
    } else {
      yield* process.print(
        `Error reading file ${path}: open ${path}: ${goText(read.error)}, retrying\n`,
      )
    }
    yield* wait(computer.sleep(seconds(pauseSeconds)))
  }
  return code
}

function quoted(path: string): string {
  return JSON.stringify(path)
}

/** Returns the message for an errno as Go prints it, starting with a lowercase letter. */
export function goText(error: Errno): string {
  const text = errorText(error)
  return text[0]?.toLowerCase() + text.slice(1)
}

/** Formats a file's type and mode like Go's `FileMode.String`. */
function modeText({ type, mode }: FileNode): string {
  const kind = type === 'folder' ? 'd' : type === 'link' ? 'L' : ''
  const special = [
    [0o4000, 'u'],
    [0o2000, 'g'],
    [0o1000, 't'],
  ] as const
  const signs = kind + special.map(([bit, sign]) => ((mode & bit) === 0 ? '' : sign)).join('')
  return (signs || '-') + rights(mode)
}

function rights(mode: number): string {
  return [...'rwxrwxrwx'].map((sign, i) => (((mode >> (8 - i)) & 1) === 1 ? sign : '-')).join('')
}
