// `docker build` and `minikube image build`.
import type { ImagePlace } from '../../../lab/commands/docker'
import { parseCommand } from '../../../lab/commands/parse-command'
import { digestOf, fullNameOf } from '../../../node/runtime/images/image-name'
import type { Task } from '../../../sim/task'
import { bytesOf, textOf } from '../../../std/bytes'
import type { Process } from '../../../userland/shell/process'
import { readAll } from '../../../userland/shell/streams'
import { CliFailure, unwrapFile } from '../../cobra/failure'
import { missingSubcommand } from '../missing-subcommands'
import { checkReference, type DockerCall, digestIn, printStatus, setTag } from './call'
import { readContext } from './context'

/** The repository of the images that were built without a name. */
export const danglingRepository = 'moby-dangling'
const skippedNotice = 'Kubarium downloads and compiles nothing, so it takes these steps as done:'
const failed = 'ERROR: failed to build:'

interface BuildOptions {
  readonly place: ImagePlace
  /** `-` reads the Dockerfile from standard input, and has no context. */
  readonly directory: string
  /** The Dockerfile's path. Empty for the default. */
  readonly file: string
  /** Each is `NAME=VALUE`, or the name of an environment variable. */
  readonly buildArgs: readonly string[]
  readonly target?: string
  readonly noCache?: boolean
  readonly isQuiet?: boolean
}

/** Builds an image, and gives it the names of the flag `--tag`. */
export function* build(call: DockerCall, options: BuildOptions): Task<void> {
  const { host, process, flags } = call
  const { place, target, noCache } = options
  const tags = flags.list('tag')
  for (const tag of tags) checkReference(tag, `${failed} invalid tag "${tag}": `)
  const { dockerfile, context } = yield* readSources(process, options)
  const buildArgs = options.buildArgs.flatMap((pair) => {
    const [name = '', value = process.variables.get(name)] = pair.split(/=(.*)/s)
    return value === undefined ? [] : { name, value: bytesOf(value) }
  })
  const [image = `${danglingRepository}:${digestOf(dockerfile).slice(-12)}`, ...others] = tags
  const docker = {
    place,
    context,
    buildArgs,
    ...(target && { target }),
    ...(noCache && { noCache }),
  }
  const command = { type: 'buildImage', image, dockerfile, docker } as const
  const parsed = parseCommand(command)
  if (!parsed.ok) throw new CliFailure(`${failed} ${parsed.error}`)
  const { fault, notes = [], used = [], skipped = [] } = yield* host.build(command)
  if (fault) throw new CliFailure(`${failed} Dockerfile, line ${fault.line}: ${fault.text}`)
  const built = host.list(place)?.get(fullNameOf(image))
  if (!built) throw new CliFailure(`${failed} the container runtime of ${place} isn't running`)
  host.recordBuild({ ...command, docker: { ...docker, context: used } })
  for (const other of others)
    setTag(call, { image: other, places: [place], source: { image, place } })
  for (const { line, text } of notes)
    yield* printStatus(process, `Dockerfile, line ${line}: ${text}`)
  if (options.isQuiet) return yield* process.print(`${digestIn(built)}\n`)
  if (skipped.length > 0) yield* printStatus(process, skippedNotice)
  for (const { line, text } of skipped) yield* printStatus(process, `  line ${line}: ${text}`)
  yield* printStatus(process, ` => exporting to image\n => => writing image ${digestIn(built)}`)
  for (const tag of tags) yield* printStatus(process, ` => => naming to ${fullNameOf(tag)}`)
}

function* readSources({ files, input }: Process, { directory, file }: BuildOptions) {
  if (/^(https?:\/\/|git@)/.test(directory))
    throw missingSubcommand('docker build URL', 'Run "git clone URL" first.')
  const hasContext = directory !== '-'
  if (hasContext && !files.list(directory).ok)
    throw new CliFailure(`${failed} unable to prepare context: path "${directory}" not found`)
  const defaults = [`${directory}/Dockerfile`, `${directory}/dockerfile`]
  const path =
    file || (hasContext ? (defaults.find((one) => files.exists(one)) ?? defaults[0]!) : '-')
  const open = `${failed} failed to solve: failed to read dockerfile: open ${path.split('/').at(-1)}`
  const text = path === '-' ? yield* readAll(input) : unwrapFile(files.read(path), open)
  if (text === '') throw new CliFailure(`${failed} failed to solve: the Dockerfile cannot be empty`)
  const ignored = [`${path}.dockerignore`, `${directory}/.dockerignore`]
    .map((one) => files.read(one))
    .find((read) => read.ok)
  const context = hasContext ? readContext(files, directory, textOf(ignored?.value ?? '')) : []
  return { dockerfile: textOf(text), context }
}
