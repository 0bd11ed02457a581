// OpenSSH's `scp`, for single files. It runs `cat` on the other machines through `ssh`.
import { type Task, wait } from '../../sim/task'
import type { Bytes } from '../../std/bytes'
import { errorText } from '../../userland/files/errno'
import { startChild } from '../../userland/shell/child'
import type { Process } from '../../userland/shell/process'
import { inputOf, outputTo } from '../../userland/shell/streams'

const takesValue = /^-[cFiJloPS]$/

interface Location {
  /** Undefined for a local file. */
  readonly host: string | undefined
  readonly path: string
}

export function* scp(process: Process): Task<number> {
  const args = process.args.slice(1)
  const operands = args.filter(
    (arg, i) => !arg.startsWith('-') && !takesValue.test(args[i - 1] ?? ''),
  )
  const sources = operands.map(parseLocation)
  const target = sources.pop()
  if (!target || sources.length === 0) {
    yield* process.errors.write('usage: scp source ... target\n')
    return 1
  }
  if (args.some((arg) => /^-\w*r/.test(arg))) {
    yield* process.reportError("Kubarium doesn't simulate -r; use tar through ssh")
    return 1
  }
  let exitCode = 0
  for (const source of sources) {
    const content = yield* read(process, source)
    const name = source.path.slice(source.path.lastIndexOf('/') + 1)
    if (content === undefined || !(yield* write(process, target, { name, content }))) exitCode = 1
  }
  return exitCode
}

function parseLocation(text: string): Location {
  const [, host, path = text] = /^([^/:]+):(?:~\/?)?(.*)$/s.exec(text) ?? []
  return { host, path: path || '.' }
}

const quote = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`

/** Returns a file's content. Undefined after it has reported an error. */
function* read(process: Process, { host, path }: Location): Task<Bytes | undefined> {
  if (host !== undefined) return yield* runRemote(process, [host, `cat -- ${quote(path)}`], '')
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
    return (yield* runRemote(process, [host, command], content)) !== undefined
  }
  const written = process.files.write(process.files.list(path).ok ? inside : path, content)
  if (!written.ok) yield* process.reportError(`open local "${path}": ${errorText(written.error)}`)
  return written.ok
}

/** Runs `ssh` and returns its output. Undefined after it has reported an error. */
function* runRemote(
  process: Process,
  args: readonly string[],
  input: Bytes,
): Task<Bytes | undefined> {
  let [output, errors] = ['', '']
  const child = startChild(process, ['ssh', ...args], {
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
    'why' in child ? `ssh: ${child.why}\n` : errors.replace(/^(cat|bash):/, 'scp:'),
  )
  return undefined
}
