// Recognizes a small Go server from its source, for `go run`, `go build` and `go install`.
import type { Task } from '../../../sim/task'
import { textOf } from '../../../std/bytes'
import { joinPath } from '../../../std/go-path'
import { newProgram } from '../../files/node'
import { absolute } from '../../files/walk'
import type { Process, Program } from '../../shell/process'
import { addExecutable, ownPath } from '../packages/install'
import { guess } from '../stand-ins/guess'
import { serveScript } from './script-server'

/** The program of a compiled server. Its file ends with the source, so that a copy keeps it. */
export const goServerName = 'go-server'

const flagWithValue = /^--?(o|p|\w+flags|buildmode|installsuffix|mod|modfile|tags)$/

/** Adds the recognition of servers to `tool`, which stands in for the rest of `go`. */
export function goTool(tool: Program): Program {
  return function* (process) {
    const [, verb = '', ...rest] = process.args
    if (!['build', 'install', 'run'].includes(verb)) return yield* tool(process)
    const args = rest.flatMap((arg) => (arg.startsWith('-o=') ? ['-o', arg.slice(3)] : arg))
    const { name, source } = readPackage(process, args)
    if (source === '') return yield* tool(process)
    if (verb === 'run') return yield* serve(process, source)
    const { files, variables, computer } = process
    // In a container, `tool` would start a generic server.
    if (!computer.declared) yield* tool(process)
    const bin = variables.get('GOBIN') ?? `${variables.get('GOPATH')}/bin`
    const output = args.includes('-o')
      ? (args[args.indexOf('-o') + 1] ?? '')
      : verb === 'build'
        ? '.'
        : `${bin}/`
    const isDirectory = output.endsWith('/') || files.list(output).ok
    const path = joinPath(output, isDirectory ? name : '')
    addExecutable(process, path, goServerName)
    files.write(path, newProgram(goServerName).content + source)
    return 0
  }
}

/** Reads the files or the directory that the arguments name. `name` is the executable's default. */
function readPackage({ files }: Process, args: readonly string[]) {
  const operands = args.filter(
    (arg, at) => arg[0] !== '-' && !flagWithValue.test(args[at - 1] ?? ''),
  )
  const read = (path: string) => {
    const content = files.read(path)
    return content.ok ? content.value : ''
  }
  const first = joinPath(absolute(files.cwd, (operands[0] ?? '.').replace(/\/\.\.\.$/, '')))
  const listed = files.list(first)
  const paths = listed.ok ? listed.value.map((name) => `${first}/${name}`) : operands
  const module = /^module\s+(\S+)/m.exec(read(`${first}/go.mod`))?.[1]
  return {
    name: (module ?? first).replace(/(\/v\d+|\.go)$/, '').replace(/.*\//, ''),
    source: paths
      .filter((path) => /(?<!_test)\.go$/.test(path))
      .map(read)
      .join('\n'),
  }
}

export function goServer(process: Process): Task<number> {
  const own = process.files.read(ownPath(process))
  return serve(process, own.ok ? own.value : '')
}

function serve(process: Process, source: string): Task<number> {
  // A subcommand such as `migrate` may end without reaching the server's call.
  if (process.computer.declared?.isBatch) return guess(process)
  // Go's runtime handles SIGTERM even in a container's first process.
  process.handle('TERM', () => process.exit(2))
  return serveScript(process, textOf(source))
}
