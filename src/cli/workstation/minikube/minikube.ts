// A stand-in for the minikube commands that tutorials use. It acts on the simulated cluster.

import { notSimulatedNotice } from '../../../api/machinery/not-simulated'
import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { defineFlags } from '../../../std/pflag/flags'
import { reportUnsimulated } from '../../../userland/shell/options'
import type { Process, Program } from '../../../userland/shell/process'
import { type Command, type CommandTable, commandTree } from '../../cobra/command'
import { type Cli, parseCommandLine } from '../../cobra/dispatch'
import { CliFailure, exitCodeOf } from '../../cobra/failure'
import { kubectlAlias } from '../kubectl-alias'
import { advice } from '../missing-programs'
import { addons } from './addons'
import type { MinikubeCall, MinikubeHost } from './host'
import { ip, node, ssh, status } from './nodes'
import { service } from './service'

/**
 * The real minikube inspects its machine before it prints an address. Scripts rely on that delay,
 * in which kube-proxy opens the node port of a Service that was just created.
 */
const startupTime = seconds(1)

const usage = `This is Kubarium's stand-in for minikube. It acts on the simulated cluster.

  minikube ip                      Print the address of a node
  minikube service NAME [--url]    Open a Service in the browser, or print its URLs
  minikube service list            List all Services with their URLs
  minikube ssh [-n NODE]           Log in to a node
  minikube addons list             List the addons, to enable or disable
  minikube status                  Show the state of each node
  minikube node list               List the nodes with their addresses
`

const nodeFlag = defineFlags({ string: 'n|node' })

const commands: CommandTable<MinikubeCall> = {
  addons: { run: addons },
  ip: { run: ip, flags: nodeFlag },
  kubectl: { run: kubectl, flagParsing: 'none' },
  node: { run: node, flagParsing: 'none' },
  service: {
    run: service,
    flags: defineFlags({ bool: 'all https url', string: 'format interval n|namespace wait' }),
  },
  ssh: { run: ssh, flags: nodeFlag, flagParsing: 'leading' },
  start: { run: start, flagParsing: 'none' },
  status: { run: status, flags: defineFlags({ string: 'f|format n|node o|output' }) },
  tunnel: { run: tunnel, flagParsing: 'none' },
  version: { run: version, flagParsing: 'none' },
}

const unsimulatedFlags = ['format', 'interval', 'output', 'wait']

/** What to use instead of minikube's other subcommands. */
const alternatives: readonly (readonly [names: string, sentence: string])[] = [
  ['dashboard', "The page's stage and tables show the same objects."],
  ['stop pause unpause', 'Pause the clock, or power machines off on the stage.'],
  ['delete profile config', advice.newCluster],
  ['image cache docker-env podman-env', advice.buildImage],
  ['mount cp', 'Copy files to a node with "scp FILE NODE:PATH".'],
  ['logs', 'Run "minikube ssh", and then "journalctl -u kubelet".'],
  ['update-context', "The cluster's address never changes."],
]

/** The subcommands and their verbs, for Tab completion. */
export function completeMinikube(args: readonly string[], prefix: string): readonly string[] {
  const verbs = args[0] === 'addons' ? ['disable', 'enable', 'list'] : []
  const words = args.length === 0 ? Object.keys(commands) : args.length === 1 ? verbs : []
  return words.filter((word) => word.startsWith(prefix))
}

const minikube: Cli<Command<MinikubeCall>> = {
  root: commandTree('minikube', commands),
  globalFlags: [],
  describeUnknownCommand(word) {
    const [, sentence = 'Run "minikube help" for the commands that work.'] =
      alternatives.find(([names]) => names.split(' ').includes(word)) ?? []
    return `Kubarium doesn't simulate "minikube ${word}". ${sentence}`
  },
  describeFlagError: ({ message, unknownFlag }) =>
    unknownFlag ? `unknown flag, or Kubarium doesn't simulate it: ${unknownFlag}` : message,
}

export function minikubeProgram(host: MinikubeHost): Program {
  return (process) => exitCodeOf(run(host, process), ({ message }) => process.reportError(message))
}

function* run(host: MinikubeHost, process: Process): Task<unknown> {
  const { profile, args } = withoutProfile(process.args.slice(1))
  if (profile !== 'minikube') yield* reportUnsimulated(process, ['--profile'])
  if (args[0] === 'help') return yield* process.print(usage)
  const { command, flags } = yield* parseCommandLine(minikube, args, process.errors)
  if (flags.is('help') || !command.run) return yield* process.print(usage)
  if (command.run === ip || command.run === service)
    yield* wait(process.computer.sleep(startupTime))
  const ignored = flags.names.filter((name) => unsimulatedFlags.includes(name))
  yield* reportUnsimulated(
    process,
    ignored.map((name) => `--${name}`),
  )
  return yield* command.run({ host, process, flags })
}

/** Removes the global flag `-p` or `--profile`, which may come anywhere before `--`. */
function withoutProfile(args: readonly string[]): { profile: string; args: readonly string[] } {
  const index = args.findIndex((arg) => /^(--$|(-p|--profile)(=|$))/.test(arg))
  const flag = args[index]
  const isInCommand = args.slice(0, index).some((arg) => arg === 'ssh' || arg === 'kubectl')
  if (flag === undefined || flag === '--' || isInCommand) return { profile: 'minikube', args }
  const [, value] = flag.split('=')
  const profile = value ?? args[index + 1] ?? ''
  return { profile, args: args.toSpliced(index, value === undefined ? 2 : 1) }
}

function kubectl({ process, flags: { operands: args } }: MinikubeCall): Task<number> {
  const dashes = args.indexOf('--')
  return kubectlAlias(process, dashes < 0 ? args : args.toSpliced(dashes, 1))
}

function* start({ host, process, flags }: MinikubeCall): Task<void> {
  const given = flags.operands.filter((arg) => arg.startsWith('-'))
  const notice = notSimulatedNotice(given.map((arg) => arg.replace(/=.*/s, '')))
  if (notice) yield* process.reportError(`${notice}. ${advice.newCluster}`)
  const nodes = host.nodes()
  const stopped = nodes.find(({ isOn }) => !isOn)
  if (stopped) throw new CliFailure(`${stopped.name} is off. Run "lab powerOn ${stopped.name}".`)
  const count = `${nodes.length} ${nodes.length === 1 ? 'node' : 'nodes'}`
  yield* process.print(`The cluster is already running with ${count}, and kubectl is set up.\n`)
}

function* tunnel({ host, process }: MinikubeCall): Task<void> {
  if (!host.hasLoadBalancers) {
    throw new CliFailure(
      'Kubarium doesn\'t simulate "minikube tunnel". Run "minikube service NAME --url", or "minikube addons enable metallb".',
    )
  }
  yield* process.print('No tunnel is needed. LoadBalancer Services get an external IP here.\n')
}

function* version({ process }: MinikubeCall): Task<void> {
  yield* process.print("minikube version: none, this is Kubarium's stand-in\n")
}
