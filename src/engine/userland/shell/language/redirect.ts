import type { Redirect, Redirection } from 'unbash'
import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { type Bytes, bytesOf } from '../../../std/bytes'
import { errorText } from '../../files/errno'
import type { OpenMode } from '../../files/file-system'
import { networkErrorMessages } from '../../net/network'
import { fileStream, inputOf } from '../streams'
import { ShellError } from './control'
import { type Descriptors, Stream } from './descriptors'
import type { Shell } from './shell'

/**
 * Runs a task with redirections applied, and restores the previous file descriptors afterwards
 * unless `isPermanent` is set.
 */
export function* withRedirects(
  shell: Shell,
  redirects: readonly Redirection[],
  run: () => Task<number>,
  isPermanent = false,
): Task<number> {
  if (redirects.length === 0) return yield* run()
  const before = shell.descriptors
  if (!isPermanent) shell.descriptors = before.copy()
  try {
    for (const redirect of redirects) {
      const error = yield* apply(shell, redirect, shell.descriptors)
      if (!error) continue
      if (isPermanent && !shell.isInteractive && shell.dialect !== 'bash') throw error
      yield* shell.reportError(error.text)
      return error.code
    }
    return yield* run()
  } finally {
    if (!isPermanent) {
      shell.descriptors.releaseAll()
      shell.descriptors = before
    }
  }
}

function* apply(
  shell: Shell,
  redirect: Redirection,
  descriptors: Descriptors,
): Task<ShellError | undefined> {
  if (redirect.type === 'HereDoc') {
    const { body, delimiter, closing } = redirect
    if (!closing && shell.dialect === 'bash') {
      const expectation = `(wanted \`${delimiter?.value}')`
      const where = `here-document at line ${shell.line} delimited by end-of-file`
      yield* shell.reportError(`warning: ${where} ${expectation}`)
    }
    const isIndented = redirect.operator === '<<-'
    // A continued line keeps its tabs, because it is joined first.
    const indents = delimiter?.quoted ? /^\t+()/gm : /^\t+|(\\\n\t*|\\.)/gm
    let text = isIndented ? body.text.replace(indents, '$1') : body.text
    if (!delimiter?.quoted) {
      const parts = isIndented ? undefined : body.parts
      text = parts ? yield* shell.expandParts(parts) : yield* shell.expandHereText(text)
    }
    descriptors.set(descriptorNumber(shell, redirect, 0), textStream(bytesOf(text)))
    return undefined
  }
  if (redirect.type === 'HereString') {
    const text = redirect.target ? yield* shell.expandText(redirect.target) : ''
    descriptors.set(descriptorNumber(shell, redirect, 0), textStream(bytesOf(`${text}\n`)))
    return undefined
  }
  const { operator } = redirect
  const target = redirect.target ? yield* shell.expandText(redirect.target) : ''
  const isInput = operator.startsWith('<')
  const number = descriptorNumber(shell, redirect, isInput ? 0 : 1)
  if ((operator === '>&' || operator === '<&') && /^(\d+|-|\d+-)$/.test(target)) {
    return duplicate(shell, descriptors, number, target)
  }
  const opened = yield* open(shell, target, operator)
  if (opened instanceof ShellError) return opened
  descriptors.set(number, opened)
  const isBoth = operator.startsWith('&>') || (operator === '>&' && !redirect.descriptor)
  if (isBoth) descriptors.set(2, opened)
  return undefined
}

function descriptorNumber(shell: Shell, { descriptor }: Redirection, fallback: number): number {
  if (!descriptor) return fallback
  if (descriptor.type === 'FileDescriptor') return descriptor.value
  const existing = shell.variables.text(descriptor.name)
  if (existing !== undefined && shell.descriptors.get(Number(existing))) return Number(existing)
  let free = 10
  while (shell.descriptors.get(free)) free++
  shell.assign(descriptor.name, undefined, String(free))
  return free
}

function textStream(text: Bytes): Stream {
  return new Stream({ input: inputOf(text) })
}

function duplicate(
  shell: Shell,
  descriptors: Descriptors,
  number: number,
  target: string,
): ShellError | undefined {
  const source = Number.parseInt(target, 10)
  if (target === '-') {
    descriptors.set(number, undefined)
    return undefined
  }
  const stream = descriptors.get(source)
  if (!stream) return shell.newError('badDescriptor', String(source), shell.redirectErrorCode)
  descriptors.set(number, stream)
  if (target.endsWith('-')) descriptors.set(source, undefined)
  return undefined
}

const standardPaths: { readonly [path: string]: number } = {
  '/dev/stdin': 0,
  '/dev/stdout': 1,
  '/dev/stderr': 2,
}

/**
 * Returns the shell's open file for a path such as `/dev/stdin` or the `/dev/fd/N` of a process
 * substitution. Undefined for other paths and closed descriptors.
 */
export function streamForPath(shell: Shell, path: string): Stream | undefined {
  const number = standardPaths[path] ?? /^\/(?:dev|proc\/self)\/fd\/(\d+)$/.exec(path)?.[1]
  return number === undefined ? undefined : shell.descriptors.get(Number(number))
}

function* open(
  shell: Shell,
  path: string,
  operator: Redirect['operator'],
): Task<Stream | ShellError> {
  const existing = streamForPath(shell, path)
  if (existing) return existing
  const [, protocol, host = '', port] = /^\/dev\/(tcp|udp)\/([^/]+)\/(\d+)$/.exec(path) ?? []
  if (protocol && shell.dialect === 'bash') return yield* connect(shell, path, host, Number(port))
  const mode: OpenMode =
    operator === '<' ? 'read' : /^(&?>>|<>)$/.test(operator) ? 'append' : 'write'
  const isNoClobber = operator === '>' && shell.options.has('noclobber')
  const status = isNoClobber ? shell.files.stat(path) : undefined
  if (status?.ok && status.value.type === 'file') return noClobberError(shell, path)
  const opened = shell.files.open(path, mode)
  if (opened.ok) {
    const stream = fileStream(opened.value, (bytes) => shell.process.busy(1 + (bytes >> 7)))
    return new Stream({ input: stream, output: stream })
  }
  return new ShellError(
    openErrorMessage(shell, path, errorText(opened.error), mode === 'read'),
    shell.redirectErrorCode,
  )
}

function noClobberError(shell: Shell, path: string): ShellError {
  if (shell.dialect === 'bash') return new ShellError(`${path}: cannot overwrite existing file`, 1)
  return new ShellError(
    openErrorMessage(shell, path, 'File exists', false),
    shell.redirectErrorCode,
  )
}

function openErrorMessage(shell: Shell, path: string, reason: string, isRead: boolean): string {
  const { dialect } = shell
  if (dialect === 'bash') return `${path}: ${reason}`
  const isMissing = reason === 'No such file or directory'
  if (dialect === 'dash') {
    const message = isMissing ? (isRead ? 'No such file' : 'Directory nonexistent') : reason
    return `cannot ${isRead ? 'open' : 'create'} ${path}: ${message}`
  }
  const message = isMissing ? (isRead ? 'no such file' : 'nonexistent directory') : reason
  return `can't ${isRead ? 'open' : 'create'} ${path}: ${message}`
}

/**
 * Opens bash's `/dev/tcp/HOST/PORT`, which scripts use to check whether a port accepts connections.
 * No data is transferred.
 */
function* connect(
  shell: Shell,
  path: string,
  host: string,
  port: number,
): Task<Stream | ShellError> {
  const { network } = shell.process.computer
  const connection = yield* wait(network.connect(host, port, seconds(127)))
  if (connection.ok) return new Stream({ input: inputOf(''), output: discard })
  const message = networkErrorMessages[connection.fault]
  const isUnknown = connection.fault === 'name' || connection.fault === 'again'
  if (isUnknown) yield* shell.reportError(`${host}: ${message}`)
  else yield* shell.reportError(`connect: ${message}`)
  return new ShellError(`${path}: ${isUnknown ? 'Invalid argument' : message}`, 1)
}

const discard = {
  // biome-ignore lint/correctness/useYield: this output never waits
  *write() {
    return true
  },
}
