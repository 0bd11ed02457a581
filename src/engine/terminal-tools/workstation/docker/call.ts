// What the commands of `docker`, `minikube image` and `kind load` share.
import { isImageReference } from '../../../api/images/image-reference'
import { dockerPlace, type ImagePlace, type PushedTag } from '../../../lab/commands/docker'
import type { ImageManifest } from '../../../node/runtime/images/registry'
import type { Task } from '../../../sim/task'
import { bytesOf } from '../../../std/bytes'
import type { Flags } from '../../../std/pflag/flags'
import { reportGap } from '../../../userland/shell/options'
import type { Process } from '../../../userland/shell/process'
import { type CobraCommand, type CommandTable, commandTree } from '../../cobra/command'
import { type Cli, commandLineGap, parseCommandLine } from '../../cobra/dispatch'
import { CliFailure, exitCodeOf } from '../../cobra/failure'
import { unknownFlagGap } from '../../cobra/flag-gaps'
import { refuseSubcommand } from '../missing-subcommands'
import type { DockerHost } from './host'

export interface DockerCall {
  readonly host: DockerHost
  readonly process: Process
  readonly flags: Flags
}

interface ImageTool {
  readonly usage: string
  readonly commands: CommandTable<DockerCall>
}

/** Creates a program whose `args` are the words after `name`. */
export function imageTool(name: string, tool: ImageTool) {
  const cli: Cli<CobraCommand<DockerCall>> = {
    root: commandTree(name, tool.commands),
    globalFlags: [],
    describeUnknownCommand: refuseSubcommand,
    describeFlagError: unknownFlagGap,
  }
  function* run(host: DockerHost, process: Process, args: readonly string[]): Task<unknown> {
    const { command, flags, gap } = yield* parseCommandLine(cli, args, process.errors)
    if (flags.is('help') || !command.run) return yield* process.print(tool.usage)
    if (gap) yield* reportGap(process, gap)
    return yield* command.run({ host, process, flags })
  }
  return {
    run: (host: DockerHost, process: Process, args: readonly string[]): Task<number> =>
      exitCodeOf(process.computer, run(host, process, args), ({ message }) =>
        printStatus(process, message),
      ),
    foreseeGap: (args: readonly string[]) => commandLineGap(cli, args),
  }
}

export const printStatus = (process: Process, line: string): Task<unknown> =>
  process.errors.write(bytesOf(`${line}\n`))

/** Prints rows as Docker's tabwriter does. */
export function printTable(process: Process, rows: readonly (readonly string[])[]): Task<void> {
  const widthOf = (column: number) => Math.max(7, ...rows.map((row) => row[column]?.length ?? 0))
  const lines = rows.map((row) => row.map((cell, column) => cell.padEnd(widthOf(column))))
  return process.print(lines.map((cells) => `${cells.join('   ').trimEnd()}\n`).join(''))
}

export const daemonError = 'Error response from daemon:'
export const daemonUrl = (ip: string): string => `tcp://${ip}:2376`

/** Returns the daemon that `DOCKER_HOST` selects, with its images. */
export function daemonOf({ host, process }: DockerCall) {
  const url = process.variables.get('DOCKER_HOST') || 'unix:'
  const node = host.nodes().find(({ ip }) => daemonUrl(ip) === url)
  const place: ImagePlace | undefined = url.startsWith('unix:') ? dockerPlace : node?.id
  const images = place && host.list(place)
  if (place && images) return { place, images }
  throw new CliFailure(
    `Cannot connect to the Docker daemon at ${url}. Is the docker daemon running?`,
  )
}

export function setTag({ host }: DockerCall, tag: PushedTag): void {
  const error = host.perform({ type: 'setImageTag', ...tag })
  if (error) throw new CliFailure(`Error: ${error}`)
}

/** The operands in the usage lines of Docker's commands. The others take containers. */
const usages: { readonly [command: string]: string } = {
  'docker buildx build': '[OPTIONS] PATH | URL | -',
  'docker exec': '[OPTIONS] CONTAINER COMMAND [ARG...]',
  'docker inspect': '[OPTIONS] NAME|ID [NAME|ID...]',
  'docker pull': '[OPTIONS] NAME[:TAG|@DIGEST]',
  'docker push': '[OPTIONS] NAME[:TAG]',
  'docker rmi': '[OPTIONS] IMAGE [IMAGE...]',
  'docker tag': 'SOURCE_IMAGE[:TAG] TARGET_IMAGE[:TAG]',
}

/** Returns the error for a wrong number of operands. `wanted` is `1 argument` or `at least 2 arguments`. */
export function operandsFailure(command: string, wanted: string): CliFailure {
  const [program] = command.split(' ')
  const message = `${program}: '${command}' requires ${wanted}`
  if (program !== 'docker') return new CliFailure(message)
  const usage = `Usage:  ${command} ${usages[command] ?? '[OPTIONS] CONTAINER [CONTAINER...]'}`
  const hint = `${wanted.startsWith('at least') ? 'See' : 'Run'} '${command} --help' for more information`
  return new CliFailure([message, usage, hint].join('\n\n'))
}

/** Returns the operands: `count` of them, or by default at least one. */
export function operandsOf({ flags: { operands } }: DockerCall, command: string, count?: number) {
  if (count ? operands.length === count : operands.length > 0) return operands
  throw operandsFailure(command, `${count ?? 'at least 1'} argument${count === 2 ? 's' : ''}`)
}

/** Throws, with `prefix` before the reason, unless `image` is a valid reference. */
export function checkReference(image: string, prefix = ''): void {
  if (isImageReference(image)) return
  const detail = isImageReference(image.toLowerCase()) ? ': repository name must be lowercase' : ''
  throw new CliFailure(`${prefix}invalid reference format${detail}`)
}

export const digestIn = ({ id }: ImageManifest): string => id.slice(id.indexOf('@') + 1)
