import type { Task } from '../../../../../sim/task'
import { Accounts } from '../../../accounts'
import { runChild } from '../../../child'
import { formatDate } from '../../../dates'
import type { Process } from '../../../process'
import { confirm } from '../confirm'
import { diskKb, formatFileMode, linkCountOf, sizeOf } from '../file-attributes'
import { formatListingDate } from '../ls/ls-long'
import { dirName } from '../paths'
import { reportCannot } from '../report-errors'
import {
  type ExpressionReader,
  FindExpressionError,
  type FindPredicate,
  type FoundFile,
} from './find-search'

/**
 * Parses a `find` action such as `-print` or `-exec`, with its arguments. Undefined if `primary` is
 * not an action.
 */
export function parseAction(primary: string, reader: ExpressionReader): FindPredicate | undefined {
  const { process, search } = reader
  if (primary === '-print' || primary === '-print0') {
    const end = primary === '-print' ? '\n' : '\0'
    return function* ({ path }) {
      yield* process.print(path + end)
      return true
    }
  }
  if (primary === '-prune') {
    // biome-ignore lint/correctness/useYield: a predicate is a task, but `-prune` never waits
    return function* (found) {
      found.isPruned = true
      return true
    }
  }
  if (primary === '-quit') {
    // biome-ignore lint/correctness/useYield: a predicate is a task, but `-quit` never waits
    return function* () {
      search.hasQuit = true
      return true
    }
  }
  if (primary === '-delete') {
    search.isDepthFirst = true
    return function* ({ path }) {
      if (path === '.') return true
      const removed = process.files.remove(path)
      if (removed.ok) return true
      return !(yield* reportCannot(process, 'delete', path, removed.error))
    }
  }
  if (primary === '-ls') {
    return function* (found) {
      yield* process.print(formatLsLine(process, found))
      return true
    }
  }
  if (primary === '-printf') {
    const format = reader.value(primary)
    return function* (found) {
      yield* process.print(formatPrintf(process, found, format))
      return true
    }
  }
  return /^-(exec|ok)(dir)?$/.test(primary) ? parseExec(primary, reader) : undefined
}

/**
 * Parses `-exec … ;`, which runs a command for each file, or `-exec … {} +`, which runs it once for
 * all files.
 */
function parseExec(primary: string, reader: ExpressionReader): FindPredicate {
  const { process, search } = reader
  const command: string[] = []
  for (let next = reader.next(); next !== ';'; next = reader.next()) {
    if (next === undefined) {
      const gnuMessage = `missing argument to \`${primary}'`
      throw new FindExpressionError(
        process.style === 'gnu' ? gnuMessage : `${primary} requires an argument`,
      )
    }
    if (next === '+' && command.at(-1) === '{}') {
      const paths: string[] = []
      search.deferredCommands.push(function* () {
        if (paths.length === 0) return true
        return yield* runCommand(process, [...command.slice(0, -1), ...paths])
      })
      // biome-ignore lint/correctness/useYield: a predicate is a task, but collecting a path never waits
      return function* ({ path }) {
        paths.push(path)
        return true
      }
    }
    command.push(next)
  }
  return function* ({ path }) {
    const args = command.map((part) => part.replaceAll('{}', path))
    if (primary.startsWith('-ok') && !(yield* confirm(process, `${args.join(' ')} ?`))) return false
    return yield* runCommand(process, args)
  }
}

function* runCommand(process: Process, args: readonly string[]): Task<boolean> {
  const code = yield* runChild(process, args)
  if (typeof code === 'number') return code === 0
  const name = process.style === 'gnu' ? `'${args[0]}'` : args[0]
  yield* process.reportError(`${name}: ${code.why}`)
  return false
}

function formatLsLine({ files, computer }: Process, { path, node }: FoundFile): string {
  const accounts = new Accounts(files)
  const resolved = files.find(path, false)
  const inode = resolved.ok ? resolved.value.mount.tree.inodeNumber(node) : 0
  const parts = [
    String(inode).padStart(9),
    String(diskKb(node)).padStart(6),
    formatFileMode(node),
    String(linkCountOf(node)).padStart(3),
    accounts.userName(node.uid).padEnd(8),
    accounts.groupName(node.gid).padEnd(8),
    String(sizeOf(node)).padStart(8),
    formatListingDate(node.modified, computer.now()),
    path,
  ]
  return `${parts.join(' ')}${node.type === 'link' ? ` -> ${node.target}` : ''}\n`
}

const typeLetters = { file: 'f', folder: 'd', link: 'l', device: 'c' }
const escapes: { readonly [letter: string]: string } = { n: '\n', t: '\t', 0: '\0', '\\': '\\' }

function formatPrintf(
  { files }: Process,
  { path, name, node, depth }: FoundFile,
  format: string,
): string {
  const accounts = new Accounts(files)
  const values: { readonly [letter: string]: string | number } = {
    p: path,
    f: name,
    h: dirName(path),
    d: depth,
    y: typeLetters[node.type],
    s: sizeOf(node),

    u: accounts.userName(node.uid),
    g: accounts.groupName(node.gid),
    U: node.uid,
    G: node.gid,
    m: node.mode.toString(8),
    M: formatFileMode(node),
    n: linkCountOf(node),
    k: diskKb(node),
    '%': '%',
    l: node.type === 'link' ? node.target : '',
    P: path.split('/').slice(1).join('/'),
    t: formatDate(node.modified, '%a %b %e %H:%M:%S.%N0 %Y'),
  }
  return format.replace(
    /\\([nt0\\])|%T(.)|%(-?\d*)([a-zA-Z%])/g,
    (match, escaped, time, width, letter) => {
      if (escaped !== undefined) return escapes[escaped] ?? match
      if (time !== undefined) {
        return time === '@'
          ? formatDate(node.modified, '%s.%N0')
          : formatDate(node.modified, `%${time}`)
      }
      const value = String(values[letter] ?? match)
      const size = Math.abs(Number(width))
      return String(width).startsWith('-') ? value.padEnd(size) : value.padStart(size)
    },
  )
}
