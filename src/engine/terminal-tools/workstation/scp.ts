// OpenSSH's `scp`. It runs `cat` and `tar` on the other machines through `ssh`.

import { type Task, wait } from '../../sim/task'
import type { Bytes } from '../../std/bytes'
import { errorText } from '../../userland/files/errno'
import { startChild } from '../../userland/shell/child'
import { parseKnownOptions } from '../../userland/shell/options'
import type { Process } from '../../userland/shell/process'
import { inputOf, outputTo } from '../../userland/shell/streams'

const table = { short: 'c:F:i:J:l:o:P:S:CpqrO', ignored: 'F J l P p S', redundant: 'c C i o O q' }

interface Location {
  /** Undefined for a local file. */
  readonly host: string | undefined
  readonly path: string
}

const sshFailure = 255
/** Ends the whole copy when ssh can't reach a host. */
class ConnectionClosed extends Error {}

export function* scp(process: Process): Task<number> {
  try {
    return yield* copyAll(process)
  } catch (error) {
    if (!(error instanceof ConnectionClosed)) throw error
    yield* process.reportError('Connection closed')
    return sshFailure
  }
}

function* copyAll(process: Process): Task<number> {
  const options = yield* parseKnownOptions(process, table)
  if (typeof options === 'number') return options
  const sources = options.operands.map(parseLocation)
  const target = sources.pop()
  if (!target || sources.length === 0) {
    yield* process.errors.write('usage: scp source ... target\n')
    return 1
  }
  const isRecursive = options.has('r')
  let exitCode = 0
  for (const pattern of sources) {
    const matches = yield* expand(process, pattern)
    if (matches.length === 0) exitCode = 1
    for (const source of matches) {
      const isTree =
        isRecursive &&
        (yield* run(process, source.host, { command: `test -d ${quote(source.path)}` })) !==
          undefined
      if (!(yield* (isTree ? copyTree : copyFile)(process, source, target))) exitCode = 1
    }
  }
  return exitCode
}

/** Expands the wildcards of a remote path. Empty after it has reported an error. */
function* expand(process: Process, source: Location): Task<readonly Location[]> {
  const { host, path } = source
  if (host === undefined || !/[*?]/.test(path)) return [source]
  const list = yield* run(process, host, {
    command: `printf '%s\\n' ${path.replace(/[^*?]+/g, quote)}`,
  })
  return list?.match(/.+/g)?.map((match) => ({ host, path: match })) ?? []
}

const baseName = (path: string): string => /([^/]*)\/*$/.exec(path)?.[1] ?? ''

function* copyFile(process: Process, source: Location, target: Location): Task<boolean> {
  const content = yield* read(process, source)
  const name = baseName(source.path)
  return content !== undefined && (yield* write(process, target, { name, content }))
}

function* copyTree(process: Process, source: Location, { host, path }: Location): Task<boolean> {
  const archive = yield* run(process, source.host, {
    command: `tar -C ${quote(source.path)} -cf - .`,
  })
  const unpack = `to=${quote(path)}; [ -d "$to" ] && to=$to/${quote(baseName(source.path))}
    [ -d "$to" ] || mkdir "$to" && tar -C "$to" --no-same-owner -xf -`
  return (
    archive !== undefined &&
    (yield* run(process, host, { command: unpack, input: archive })) !== undefined
  )
}

function parseLocation(text: string): Location {
  const [, host, path = text] = /^([^/:]+):(?:~\/?)?(.*)$/s.exec(text) ?? []
  return { host, path: path || '.' }
}

const quote = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`

/** Returns a file's content. Undefined after it has reported an error. */
function* read(process: Process, { host, path }: Location): Task<Bytes | undefined> {
  if (host !== undefined) return yield* run(process, host, { command: `cat -- ${quote(path)}` })
  const file = process.files.read(path)
  if (file.ok) return file.value
  yield* process.reportError(`stat local "${path}": ${errorText(file.error)}`)
  return undefined
}

/** Writes a file to a path or into a directory. Returns false after it has reported an error. */
function* write(
  process: Process,
  { host, path }: Location,
  { name, content }: { readonly name: string; readonly content: Bytes },
): Task<boolean> {
  const inside = `${path}/${name}`
  if (host !== undefined) {
    const command = `if [ -d ${quote(path)} ]; then cat > ${quote(inside)}; else cat > ${quote(path)}; fi`
    return (yield* run(process, host, { command, input: content })) !== undefined
  }
  const written = process.files.write(process.files.list(path).ok ? inside : path, content)
  if (!written.ok) yield* process.reportError(`open local "${path}": ${errorText(written.error)}`)
  return written.ok
}

/** Runs a command on `host` or locally, and returns its output. Undefined if it failed. */
function* run(
  process: Process,
  host: string | undefined,
  { command, input = '' }: { readonly command: string; readonly input?: Bytes },
): Task<Bytes | undefined> {
  let [output, errors] = ['', '']
  const args = host === undefined ? ['bash', '-c', command] : ['ssh', host, command]
  const child = startChild(process, args, {
    input: inputOf(input),
    output: outputTo((bytes) => {
      output += bytes
    }),
    errors: outputTo((bytes) => {
      errors += bytes
    }),
  })
  if ('exited' in child && (yield* wait(child.exited)) === 0) return output
  yield* process.errors.write(
    'why' in child ? `ssh: ${child.why}\n` : errors.replace(/^(cat|bash|mkdir|tar):/, 'scp:'),
  )
  if ('exited' in child && child.exited.value === sshFailure) throw new ConnectionClosed()
  return undefined
}
