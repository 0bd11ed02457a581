import type { Redirect, Redirection } from 'unbash'
import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { type Bytes, bytesOf } from '../../files/bytes'
import { errorText } from '../../files/errno'
import type { OpenMode } from '../../files/file-system'
import { fileStream, inputOf } from '../streams'
import { Fault } from './control'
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
  stays = false,
): Task<number> {
  if (redirects.length === 0) return yield* run()
  const before = shell.descriptors
  if (!stays) shell.descriptors = before.copy()
  try {
    for (const redirect of redirects) {
      const fault = yield* apply(shell, redirect, shell.descriptors)
      if (!fault) continue
      if (stays && !shell.isInteractive && shell.dialect !== 'bash') throw fault
      yield* shell.complain(fault.text)
      return fault.code
    }
    return yield* run()
  } finally {
    if (!stays) {
      shell.descriptors.releaseAll()
      shell.descriptors = before
    }
  }
}

function* apply(
  shell: Shell,
  redirect: Redirection,
  descriptors: Descriptors,
): Task<Fault | undefined> {
  if (redirect.type === 'HereDoc') {
    const { body, delimiter, closing } = redirect
    if (!closing && shell.dialect === 'bash') {
      const wanted = `(wanted \`${delimiter?.value}')`
      const where = `here-document at line ${shell.line} delimited by end-of-file`
      yield* shell.complain(`warning: ${where} ${wanted}`)
    }
    const isPlain = delimiter?.quoted || !body.parts
    const isIndented = redirect.operator === '<<-'
    let text = isIndented ? body.text.replace(/^\t+/gm, '') : body.text
    if (!isPlain) {
      text = isIndented ? yield* shell.expandInner(text) : yield* shell.expandParts(body.parts)
    }
    descriptors.set(numberOf(shell, redirect, 0), textStream(bytesOf(text)))
    return undefined
  }
  if (redirect.type === 'HereString') {
    const text = redirect.target ? yield* shell.expandText(redirect.target) : ''
    descriptors.set(numberOf(shell, redirect, 0), textStream(bytesOf(`${text}\n`)))
    return undefined
  }
  const { operator } = redirect
  const target = redirect.target ? yield* shell.expandText(redirect.target) : ''
  const isInput = operator.startsWith('<')
  const number = numberOf(shell, redirect, isInput ? 0 : 1)
  if ((operator === '>&' || operator === '<&') && /^(\d+|-|\d+-)$/.test(target)) {
    return duplicate(shell, descriptors, number, target)
  }
  const opened = yield* open(shell, target, operator)
  if (opened instanceof Fault) return opened
  descriptors.set(number, opened)
  const isBoth = operator.startsWith('&>') || (operator === '>&' && !redirect.descriptor)
  if (isBoth) descriptors.set(2, opened)
  return undefined
}

function numberOf(shell: Shell, { descriptor }: Redirection, usual: number): number {
  if (!descriptor) return usual
  if (descriptor.type === 'FileDescriptor') return descriptor.value
  const known = shell.variables.text(descriptor.name)
  if (known !== undefined && shell.descriptors.get(Number(known))) return Number(known)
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
): Fault | undefined {
  const source = Number.parseInt(target, 10)
  if (target === '-') {
    descriptors.set(number, undefined)
    return undefined
  }
  const stream = descriptors.get(source)
  if (!stream) return shell.fault('badDescriptor', String(source), shell.faultCode)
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
export function openedAs(shell: Shell, path: string): Stream | undefined {
  const number = standardPaths[path] ?? /^\/(?:dev|proc\/self)\/fd\/(\d+)$/.exec(path)?.[1]
  return number === undefined ? undefined : shell.descriptors.get(Number(number))
}

function* open(shell: Shell, path: string, operator: Redirect['operator']): Task<Stream | Fault> {
  const known = openedAs(shell, path)
  if (known) return known
  const [, protocol, host = '', port] = /^\/dev\/(tcp|udp)\/([^/]+)\/(\d+)$/.exec(path) ?? []
  if (protocol && shell.dialect === 'bash') return yield* connect(shell, path, host, Number(port))
  const mode: OpenMode =
    operator === '<' ? 'read' : /^(&?>>|<>)$/.test(operator) ? 'append' : 'write'
  const isKept = operator === '>' && shell.options.has('noclobber')
  const there = isKept ? shell.files.stat(path) : undefined
  if (there?.ok && there.value.type === 'file') return keeps(shell, path)
  const opened = shell.files.open(path, mode)
  if (opened.ok) {
    const stream = fileStream(opened.value, (bytes) => shell.process.busy(1 + (bytes >> 7)))
    return new Stream({ input: stream, output: stream })
  }
  return new Fault(refusal(shell, path, errorText(opened.error), mode === 'read'), shell.faultCode)
}

function keeps(shell: Shell, path: string): Fault {
  if (shell.dialect === 'bash') return new Fault(`${path}: cannot overwrite existing file`, 1)
  return new Fault(refusal(shell, path, 'File exists', false), shell.faultCode)
}

function refusal(shell: Shell, path: string, why: string, isRead: boolean): string {
  const { dialect } = shell
  if (dialect === 'bash') return `${path}: ${why}`
  const isMissing = why === 'No such file or directory'
  if (dialect === 'dash') {
    const words = isMissing ? (isRead ? 'No such file' : 'Directory nonexistent') : why
    return `cannot ${isRead ? 'open' : 'create'} ${path}: ${words}`
  }
  const words = isMissing ? (isRead ? 'no such file' : 'nonexistent directory') : why
  return `can't ${isRead ? 'open' : 'create'} ${path}: ${words}`
}

/**
 * Opens bash's `/dev/tcp/HOST/PORT`, which scripts use to check whether a port accepts connections.
 * No data is transferred.
 */
function* connect(shell: Shell, path: string, host: string, port: number): Task<Stream | Fault> {
  const { network } = shell.process.computer
  const reached = yield* wait(network.connect(host, port, seconds(127)))
  if (reached.ok) return new Stream({ input: inputOf(''), output: silent })
  const words = {
    refused: 'Connection refused',
    timeout: 'Connection timed out',
    reset: 'Connection reset by peer',
    unreachable: 'No route to host',
    name: 'Name or service not known',
    again: 'Temporary failure in name resolution',
  }[reached.fault]
  const isUnknown = reached.fault === 'name' || reached.fault === 'again'
  if (isUnknown) yield* shell.complain(`${host}: ${words}`)
  else yield* shell.complain(`connect: ${words}`)
  return new Fault(`${path}: ${isUnknown ? 'Invalid argument' : words}`, 1)
}

const silent = {
  // biome-ignore lint/correctness/useYield: this output never waits
  *write() {
    return true
  },
}
