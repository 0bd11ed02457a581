import type { Task } from '../../../../sim/task'
import { Accounts } from '../../accounts'
import { runChild } from '../../child'
import { formatDate } from '../../dates'
import type { Process } from '../../process'
import { confirm } from './confirm'
import { cannot } from './faults'
import { ExpressionFault, type Found, type Test, type Words } from './find-search'
import { shortDate } from './ls-long'
import { diskKb, linksOf, modeText, sizeOf } from './node-facts'
import { folderName } from './paths'

/**
 * Parses a `find` action such as `-print` or `-exec`, with its arguments. Undefined if `primary` is
 * not an action.
 */
export function newAction(word: string, words: Words): Test | undefined {
  const { process, search } = words
  const isGnu = process.style === 'gnu'
  if (word === '-print' || word === '-print0') {
    const end = word === '-print' ? '\n' : '\0'
    return function* ({ path }) {
      yield* process.print(path + end)
      return true
    }
  }
  if (word === '-prune') {
    // biome-ignore lint/correctness/useYield: a predicate is a task, but `-prune` never waits
    return function* (found) {
      found.isPruned = true
      return true
    }
  }
  if (word === '-quit') {
    // biome-ignore lint/correctness/useYield: a predicate is a task, but `-quit` never waits
    return function* () {
      search.isOver = true
      return true
    }
  }
  if (word === '-delete') {
    search.isDeepFirst = true
    return function* ({ path }) {
      if (path === '.') return true
      const removed = process.files.remove(path)
      if (removed.ok) return true
      return !(yield* cannot(process, isGnu ? 'delete' : 'delete', path, removed.error))
    }
  }
  if (word === '-ls') {
    return function* (found) {
      yield* process.print(listed(process, found))
      return true
    }
  }
  if (word === '-printf') {
    const format = words.value(word)
    return function* (found) {
      yield* process.print(written(process, found, format))
      return true
    }
  }
  return /^-(exec|ok)(dir)?$/.test(word) ? execution(word, words) : undefined
}

/**
 * Parses `-exec … ;`, which runs a command for each file, or `-exec … {} +`, which runs it once for
 * all files.
 */
function execution(word: string, words: Words): Test {
  const { process, search } = words
  const command: string[] = []
  for (let next = words.next(); next !== ';'; next = words.next()) {
    if (next === undefined) {
      const gnu = `missing argument to \`${word}'`
      throw new ExpressionFault(process.style === 'gnu' ? gnu : `${word} requires an argument`)
    }
    if (next === '+' && command.at(-1) === '{}') {
      const paths: string[] = []
      search.finishers.push(function* () {
        if (paths.length === 0) return true
        return yield* run(process, [...command.slice(0, -1), ...paths])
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
    const filled = command.map((part) => part.replaceAll('{}', path))
    if (word.startsWith('-ok') && !(yield* confirm(process, `${filled.join(' ')} ?`))) return false
    return yield* run(process, filled)
  }
}

function* run(process: Process, args: readonly string[]): Task<boolean> {
  const code = yield* runChild(process, args)
  if (typeof code === 'number') return code === 0
  const name = process.style === 'gnu' ? `'${args[0]}'` : args[0]
  yield* process.reportError(`${name}: ${code.why}`)
  return false
}

function listed({ files, computer }: Process, { path, node }: Found): string {
  const accounts = new Accounts(files)
  const place = files.find(path, false)
  const inode = place.ok ? place.value.mount.tree.inodeNumber(node) : 0
  const parts = [
    String(inode).padStart(9),
    String(diskKb(node)).padStart(6),
    modeText(node),
    String(linksOf(node)).padStart(3),
    accounts.userName(node.uid).padEnd(8),
    accounts.groupName(node.gid).padEnd(8),
    String(sizeOf(node)).padStart(8),
    shortDate(node.modified, computer.now()),
    path,
  ]
  return `${parts.join(' ')}${node.type === 'link' ? ` -> ${node.target}` : ''}\n`
}

const typeLetters = { file: 'f', folder: 'd', link: 'l', device: 'c' }
const escapes: { readonly [letter: string]: string } = { n: '\n', t: '\t', 0: '\0', '\\': '\\' }

function written({ files }: Process, { path, name, node, depth }: Found, format: string): string {
  const accounts = new Accounts(files)
  const values: { readonly [letter: string]: string | number } = {
    p: path,
    f: name,
    h: folderName(path),
    d: depth,
    y: typeLetters[node.type],
    s: sizeOf(node),

    u: accounts.userName(node.uid),
    g: accounts.groupName(node.gid),
    U: node.uid,
    G: node.gid,
    m: node.mode.toString(8),
    M: modeText(node),
    n: linksOf(node),
    k: diskKb(node),
    '%': '%',
    l: node.type === 'link' ? node.target : '',
    P: path.split('/').slice(1).join('/'),
    t: formatDate(node.modified, '%a %b %e %H:%M:%S.%N0 %Y'),
  }
  return format.replace(
    /\\([nt0\\])|%T(.)|%(-?\d*)([a-zA-Z%])/g,
    (whole, escaped, time, width, letter) => {
      if (escaped !== undefined) return escapes[escaped] ?? whole
      if (time !== undefined) {
        return time === '@'
          ? formatDate(node.modified, '%s.%N0')
          : formatDate(node.modified, `%${time}`)
      }
      const value = String(values[letter] ?? whole)
      const size = Math.abs(Number(width))
      return String(width).startsWith('-') ? value.padEnd(size) : value.padStart(size)
    },
  )
}
