// The kind commands that courses use. They act on the simulated cluster.

import type { Task } from '../../../sim/task'
import { bytesOf } from '../../../std/bytes'
import type { Gap } from '../../../std/gap'
import { defineFlags } from '../../../std/pflag/flags'
import { reportGap } from '../../../userland/shell/options'
import type { Process, Program } from '../../../userland/shell/process'
import { type CobraCommand, commandTree } from '../../cobra/command'
import { type Cli, commandLineGap, parseCommandLine } from '../../cobra/dispatch'
import { CliFailure, exitCodeOf } from '../../cobra/failure'
import { defineUnreadFlags } from '../../cobra/flag-gaps'
import { kindLoad } from '../docker/node-images'
import type { InstallerCall, InstallerHost } from '../installer/host'
import { updateKubeconfig } from '../installer/kubeconfig'
import { deleteCluster, existingCluster } from '../installer/lifecycle'
import { refuseSubcommand } from '../missing-subcommands'
import { create, log, nameOf } from './create'

const usage = `This is Kubarium's simulation of kind. It acts on the running cluster.

  kind create cluster [--name NAME] [--config FILE]
  kind get clusters | nodes | kubeconfig
  kind export kubeconfig
  kind load docker-image IMAGE
  kind delete cluster
`

const clusterFlags = defineFlags({ string: 'kubeconfig n|name' })
const kubeconfigFlags = [...clusterFlags, ...defineUnreadFlags({ ignored: 'internal' })]

const kind: Cli<CobraCommand<InstallerCall>> = {
  root: commandTree<InstallerCall>('kind', {
    'create cluster': {
      run: create,
      flags: [
        ...clusterFlags,
        // `--wait` needs no notice, because the command always waits until the nodes are Ready.
        ...defineFlags({ duration: 'wait', string: 'config' }),
        ...defineUnreadFlags({ ignored: 'retain image=' }),
      ],
    },
    'delete cluster': { run: (call) => remove(call, nameOf(call)), flags: clusterFlags },
    'delete clusters': { run: removeAll, flags: defineFlags({ bool: 'A|all' }) },
    'export kubeconfig': { run: exportKubeconfig, flags: kubeconfigFlags },
    'get clusters': { run: getClusters },
    'get kubeconfig': { run: getKubeconfig, flags: kubeconfigFlags },
    'get nodes': {
      run: getNodes,
      flags: defineFlags({ bool: 'A|all-clusters', string: 'n|name' }),
    },
    load: {
      run: ({ host, process, flags }) => kindLoad.run(host.docker, process, flags.operands),
      flagParsing: 'none',
    },
    version: {
      run: ({ process }) => process.print("kind version: none, this is Kubarium's simulation\n"),
    },
  }),
  globalFlags: [
    ...defineFlags({ bool: 'q|quiet' }),
    ...defineUnreadFlags({ ignored: 'v|verbosity=0' }),
  ],
  describeUnknownCommand: refuseSubcommand,
}

export const foreseeGap = (args: readonly string[]): Gap | undefined =>
  args[0] === 'load' ? kindLoad.foreseeGap(args.slice(1)) : commandLineGap(kind, args)

export function kindProgram(host: InstallerHost): Program {
  return (process) =>
    exitCodeOf(process.computer, run(host, process), ({ message }) =>
      process.errors.write(bytesOf(`ERROR: ${message}\n`)),
    )
}

function* run(host: InstallerHost, process: Process): Task<unknown> {
  const args = process.args[1] === '--version' ? ['version'] : process.args.slice(1)
  const { command, flags, path, gap } = yield* parseCommandLine(kind, args, process.errors)
  if (flags.is('help') || !command.run) return yield* process.print(usage)
  const [operand] = flags.operands
  if (operand !== undefined && command.run !== removeAll && !command.flagParsing) {
    throw new CliFailure(`unknown command "${operand}" for "${path}"`)
  }
  if (gap) yield* reportGap(process, gap)
  return yield* command.run({ host, process, flags })
}

function* remove(call: InstallerCall, name: string): Task<void> {
  yield* log(call, `Deleting cluster "${name}" ...`)
  if (existingCluster(call.host, 'kind') !== name) return
  yield* deleteCluster(call)
  const nodes = call.host.nodes().map((node) => `"${node.name}"`)
  yield* log(call, `Deleted nodes: [${nodes.join(' ')}]`)
}

function* removeAll(call: InstallerCall): Task<void> {
  const { host, flags } = call
  if (!flags.is('all') && flags.operands.length === 0)
    throw new CliFailure('no cluster names provided')
  const name = existingCluster(host, 'kind')
  if (name && (flags.is('all') || flags.operands.includes(name))) yield* remove(call, name)
}

function getClusters(call: InstallerCall): Task<void> {
  const name = existingCluster(call.host, 'kind')
  return name ? call.process.print(`${name}\n`) : log(call, 'No kind clusters found.')
}

function* getNodes(call: InstallerCall): Task<void> {
  const name = existingCluster(call.host, 'kind')
  if (!name || (name !== nameOf(call) && !call.flags.is('all-clusters'))) {
    return yield* log(call, `No kind nodes found for cluster "${nameOf(call)}".`)
  }
  for (const node of call.host.nodes()) yield* call.process.print(`${node.name}\n`)
}

function requireExisting(call: InstallerCall): void {
  if (existingCluster(call.host, 'kind') === nameOf(call)) return
  throw new CliFailure(
    `could not locate any control plane nodes for cluster named '${nameOf(call)}'. Use the --name option to select a different cluster`,
  )
}

function getKubeconfig(call: InstallerCall): Task<void> {
  requireExisting(call)
  return call.process.print(call.host.kubeconfig())
}

function exportKubeconfig(call: InstallerCall): Task<void> {
  requireExisting(call)
  updateKubeconfig(call, 'add')
  return log(call, `Set kubectl context to "kind-${nameOf(call)}"`)
}
