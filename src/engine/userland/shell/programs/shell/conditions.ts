// The operators that `test` and `[[ … ]]` share.

import { fileSize } from '../../../files/extents'
import type { FileNode } from '../../../files/node'
import { isBlockDevice, isSocket } from '../../../files/node'
import { executeAccess, readAccess, writeAccess } from '../../../files/user'
import type { Process } from '../../process'

/** Evaluates a unary test such as `-f FILE` or `-z STRING`. Undefined for an unknown operator. */
export function evaluateUnaryTest(
  process: Process,
  operator: string,
  text: string,
): boolean | undefined {
  if (operator === '-z') return text === ''
  if (operator === '-n') return text !== ''
  if (operator === '-t') return process.terminal !== undefined && /^[012]$/.test(text)
  const { files } = process
  const access = { '-r': readAccess, '-w': writeAccess, '-x': executeAccess }[operator]
  if (access !== undefined) return files.canAccess(text, access)
  const predicate = fileTests[operator]
  if (!predicate) return undefined
  const found = files.stat(text, operator !== '-L' && operator !== '-h')
  return found.ok && predicate(found.value, process)
}

const fileTests: { readonly [operator: string]: (node: FileNode, process: Process) => boolean } = {
  '-e': () => true,
  '-a': () => true,
  '-f': (node) => node.type === 'file' && !isBlockDevice(node),
  '-d': (node) => node.type === 'folder',
  '-L': (node) => node.type === 'link',
  '-h': (node) => node.type === 'link',
  '-s': (node) => node.type !== 'file' || fileSize(node) > 0,
  '-b': isBlockDevice,
  '-c': (node) => node.type === 'device' && !isSocket(node),
  '-p': () => false,
  '-S': isSocket,
  '-u': (node) => (node.mode & 0o4000) !== 0,
  '-g': (node) => (node.mode & 0o2000) !== 0,
  '-k': (node) => (node.mode & 0o1000) !== 0,
  '-O': (node, process) => node.uid === process.files.user.uid,
  '-G': (node, process) => node.gid === process.files.user.gid,
}

/**
 * Evaluates a binary test on strings or files, such as `A = B` or `A -nt B`. Undefined for a
 * numeric or unknown operator.
 */
export function evaluateBinaryTest(
  process: Process,
  operator: string,
  left: string,
  right: string,
): boolean | undefined {
  switch (operator) {
    case '=':
    case '==':
      return left === right
    case '!=':
      return left !== right
    case '<':
      return left < right
    case '>':
      return left > right
  }
  if (!['-nt', '-ot', '-ef'].includes(operator)) return undefined
  const [a, b] = [left, right].map((path) => {
    const found = process.files.stat(path)
    return found.ok ? found.value : undefined
  })
  if (operator === '-ef') return a !== undefined && a === b
  const [newer, older] = operator === '-nt' ? [a, b] : [b, a]
  return newer !== undefined && (older === undefined || newer.modified > older.modified)
}

/** The integer comparisons of `test` and `[[ … ]]`, by operator. */
export const integerComparisons: {
  readonly [operator: string]: (a: bigint, b: bigint) => boolean
} = {
  '-eq': (a, b) => a === b,
  '-ne': (a, b) => a !== b,
  '-lt': (a, b) => a < b,
  '-le': (a, b) => a <= b,
  '-gt': (a, b) => a > b,
  '-ge': (a, b) => a >= b,
}
