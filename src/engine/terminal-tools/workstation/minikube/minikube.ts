// The minikube commands that tutorials use. They act on the simulated cluster.

import { ignoredOptions } from '../../../api/machinery/not-simulated'
import type { ClusterSpec } from '../../../lab/spec/spec'
import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { type Gap, ignoredGap } from '../../../std/gap'
import { defineFlags } from '../../../std/pflag/flags'
import { reportGap, reportUnsimulated } from '../../../userland/shell/options'
import type { Process, Program } from '../../../userland/shell/process'
import { type CobraCommand, type CommandTable, commandTree } from '../../cobra/command'
import {
  type Cli,
  commandLineGap,
  parseCommandLine,
  unknownCommandMessage,
} from '../../cobra/dispatch'
import { exitCodeOf } from '../../cobra/failure'
import { defineUnreadFlags, unknownFlagGap } from '../../cobra/flag-gaps'
import { minikubeDockerEnv, minikubeImage } from '../docker/node-images'
import { existingCluster } from '../installer/lifecycle'
import { kubectlAlias } from '../kubectl-alias'
import { subcommandGap } from '../missing-subcommands'
import { addons } from './addons'
import { isMinikube, type MinikubeCall, type MinikubeHost } from './host'
import { ip, node, ssh, status } from './nodes'
import {
  ignoredStartFlags,
  remove,
  requireProfile,
  requireRunning,
  showProfile,
  start,
  stop,
  updateContext,
} from './profile'
import { service } from './service'
import { tunnel } from './tunnel'

/**
 * The real minikube inspects its machine before it prints an address. Scripts rely on that delay,
 * in which kube-proxy opens the node port of a Service that was just created.
 */
const startupTime = seconds(1)

const usage = `This is Kubarium's simulation of minikube. It acts on the running cluster.

  minikube ip                      Print the address of a node
  minikube service NAME [--url]    Open a Service in the browser, or print its URLs
  minikube service list            List all Services with their URLs
  minikube ssh [-n NODE]           Log in to a node
  minikube addons list             List the addons, to enable or disable
  minikube status                  Show the state of each node
  minikube node list               List the nodes with their addresses
  minikube image load IMAGE        Copy an image from Docker to the nodes

With the preset "minikube":

  minikube start                   Start the cluster, with --nodes, --ha, --addons or -p
  minikube stop | delete           Stop the cluster and keep its data, or delete it
  minikube node add                Add a worker. There are also stop, start and delete
  minikube tunnel                  Serve LoadBalancer Services and Ingresses at 127.0.0.1
`

const nodeFlag = defineFlags({ string: 'n|node' })

const imageCommand = (program: typeof minikubeImage): CommandTable<MinikubeCall>[string] => ({
  run: ({ host, process, flags }) => program.run(host.docker, process, flags.operands),
  flagParsing: 'none',
})

const commands: CommandTable<MinikubeCall> = {
  addons: { run: addons },
  config: { run: config, flagParsing: 'none' },
  'docker-env': imageCommand(minikubeDockerEnv),
  image: imageCommand(minikubeImage),
  ip: { run: ip, flags: nodeFlag },
  kubectl: { run: kubectl, flagParsing: 'none' },
  node: { run: node, flags: defineFlags({ bool: 'control-plane worker' }) },
  service: {
    run: service,
    flags: [
      ...defineFlags({ bool: 'all https url', string: 'n|namespace' }),
      ...defineUnreadFlags({ ignored: 'format= interval= wait=' }),
    ],
  },
  ssh: { run: ssh, flags: nodeFlag, flagParsing: 'leading' },
  start: { run: start, flagParsing: 'none' },
  status: {
    run: status,
    flags: [...nodeFlag, ...defineUnreadFlags({ ignored: 'f|format= o|output=text' })],
  },
  tunnel: { run: tunnel, flags: defineUnreadFlags({ ignored: 'c|cleanup bind-address=' }) },
  version: { run: version, flagParsing: 'none' },
}

/** The commands that Kubarium's own clusters don't have. */
const profileCommands: CommandTable<MinikubeCall> = {
  delete: {
    run: remove,
    flags: [...defineFlags({ bool: 'all' }), ...defineUnreadFlags({ ignored: 'purge' })],
  },
  profile: { run: showProfile },
  stop: { run: stop, flags: defineFlags({ bool: 'all keep-context-active' }) },
  'update-context': { run: updateContext },
}

const needRunningCluster = ['addons', 'docker-env', 'image', 'ip', 'service', 'ssh', 'tunnel']
const needProfile = [...needRunningCluster, 'node', 'status', 'stop', 'update-context']

const minikube: Cli<CobraCommand<MinikubeCall>> = {
  root: commandTree('minikube', commands),
  globalFlags: defineUnreadFlags({ ignored: 'alsologtostderr' }),
  describeUnknownCommand: (word, { path, command }) =>
    subcommandGap(path, word) ?? unknownCommandMessage(command, word),
  describeFlagError: unknownFlagGap,
  gapOf({ path, command }, flags) {
    if (command.run === addons) return subcommandGap(path, flags.operands[0] ?? '')
    const isMasterOnly = flags.has('worker') && !flags.is('worker')
    return isMasterOnly ? ignoredGap('option', '--worker=false') : undefined
  },
}

const withProfiles = {
  ...minikube,
  root: commandTree('minikube', { ...commands, ...profileCommands }),
}

export function foreseeGap(words: readonly string[], { installer }: ClusterSpec): Gap | undefined {
  const { args } = withoutProfile(words)
  const [word, ...rest] = args
  if (word === 'image') return minikubeImage.foreseeGap(rest)
  if (word === 'start') return ignoredOptions(ignoredStartFlags(rest))
  return commandLineGap(installer ? withProfiles : minikube, args)
}

export function minikubeProgram(host: MinikubeHost): Program {
  return (process) =>
    exitCodeOf(process.computer, run(host, process), ({ message }) => process.reportError(message))
}

function* run(host: MinikubeHost, process: Process): Task<unknown> {
  const active = existingCluster(host, 'minikube') ?? 'minikube'
  const { profile = active, args } = withoutProfile(process.args.slice(1))
  const { installer } = host.spec
  if (!installer && profile !== active) yield* reportUnsimulated(process, ['--profile'])
  if (args[0] === 'help') return yield* process.print(usage)
  const { command, flags, gap } = yield* parseCommandLine(
    installer ? withProfiles : minikube,
    args,
    process.errors,
  )
  const isStartHelp = command.run === start && args.some((arg) => arg === '--help' || arg === '-h')
  if (flags.is('help') || isStartHelp || !command.run) return yield* process.print(usage)
  const call = { host, process, flags, profile }
  if (installer && needProfile.includes(command.name)) requireProfile(call)
  if (isMinikube(host) && needRunningCluster.includes(command.name)) requireRunning(call)
  if (command.run === ip || command.run === service)
    yield* wait(process.computer.sleep(startupTime))
  if (gap) yield* reportGap(process, gap)
  return yield* command.run(call)
}

/** Removes the global flag `-p` or `--profile`, which may come anywhere before `--`. */
function withoutProfile(args: readonly string[]): { profile?: string; args: readonly string[] } {
  const index = args.findIndex((arg) => /^(--$|(-p|--profile)(=|$))/.test(arg))
  const flag = args[index]
  // In `minikube ssh mkdir -p DIR`, the flag belongs to the other program.
  const isInCommand = args
    .slice(0, index)
    .some((arg, at) => (arg === 'ssh' || arg === 'kubectl') && !args[at + 1]?.startsWith('-'))
  if (flag === undefined || flag === '--' || isInCommand) return { args }
  const [, value] = flag.split('=')
  const profile = value ?? args[index + 1] ?? ''
  return { profile, args: args.toSpliced(index, value === undefined ? 2 : 1) }
}

function kubectl({ process, flags: { operands: args } }: MinikubeCall): Task<number> {
  const dashes = args.indexOf('--')
  return kubectlAlias(process, dashes < 0 ? args : args.toSpliced(dashes, 1))
}

/** Courses set their driver or their memory this way, which the running cluster doesn't need. */
function* config({ process, flags }: MinikubeCall): Task<void> {
  const name = ['minikube config', ...flags.operands.slice(0, 1)].join(' ')
  yield* reportGap(process, ignoredGap('program', name))
}

function* version({ process }: MinikubeCall): Task<void> {
  yield* process.print("minikube version: none, this is Kubarium's simulation\n")
}
