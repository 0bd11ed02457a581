// `kind create cluster`.

import { ignoredOptions } from '../../../api/machinery/not-simulated'
import { initialVersion } from '../../../api/machinery/releases'
import type { Task } from '../../../sim/task'
import { bytesOf, textOf } from '../../../std/bytes'
import { formatCommandLine } from '../../../std/command-line'
import type { Fields } from '../../../std/plain-object'
import { reportGap } from '../../../userland/shell/options'
import { readAll, readPath } from '../../../userland/shell/streams'
import { unwrapFile } from '../../cobra/failure'
import type { InstallerCall } from '../installer/host'
import {
  createCluster,
  existingCluster,
  patchNode,
  perform,
  requireCluster,
  type WantedCluster,
} from '../installer/lifecycle'
import { decode, defaultConfig, invalid, parseConfig } from './config'

const configBytesMax = 256 * 1024

/** Prints to standard error, as kind does with everything but data. */
export function* log({ process, flags }: InstallerCall, line: string): Task<void> {
  if (!flags.is('quiet')) yield* process.errors.write(bytesOf(`${line}\n`))
}

export const nameOf = ({ process, flags }: InstallerCall, configured = 'kind'): string =>
  flags.get('name') || process.variables.get('KIND_CLUSTER_NAME') || configured

export function* create(call: InstallerCall): Task<void> {
  const { host, process } = call
  const document = yield* readConfig(call)
  const config = document ? parseConfig(document) : defaultConfig
  const name = nameOf(call, config.name)
  if (!/^[a-z0-9.-]+$/.test(name))
    throw invalid(
      `'${name}' is not a valid cluster name, cluster names must match \`^[a-z0-9.-]+$\``,
    )
  if (host.state.isCreated && existingCluster(host, 'kind') === name)
    throw invalid(`node(s) already exist for a cluster with the name "${name}"`)
  const masters = config.nodes.filter(({ isMaster }) => isMaster).length
  const wanted = {
    installer: 'kind',
    name,
    masters,
    workers: config.nodes.length - masters,
  } as const
  const gap = ignoredOptions(config.ignored, undefined, 'field')
  if (gap) yield* reportGap(process, gap)
  requireCluster(call, wanted, repeatedCommand(call, name, document))
  yield* log(call, `Creating cluster "${name}" ...`)
  yield* createCluster(call, wanted)
  for (const step of completedSteps(call, wanted)) yield* log(call, ` ✓ ${step}`)
  for (const [index, { name: machine }] of host.nodes().entries()) {
    const { labels = {}, ports = [] } = config.nodes[index] ?? {}
    if (Object.keys(labels).length > 0) yield* patchNode(host, machine, { metadata: { labels } })
    for (const { hostPort, port } of ports)
      perform(host, { type: 'mapPort', machine, hostPort, port })
  }
  yield* log(call, `Set kubectl context to "kind-${name}"`)
  yield* log(
    call,
    `You can now use your cluster with:\n\nkubectl cluster-info --context kind-${name}`,
  )
}

/** Returns kind's status lines for the parts that this cluster has. */
function completedSteps({ host }: InstallerCall, { masters, workers }: WantedCluster): string[] {
  return [
    `Ensuring node image (kindest/node:${initialVersion}) 🖼️`,
    `Preparing nodes ${'📦 '.repeat(masters + workers)}`,
    masters > 1 && 'Configuring the external load balancer ⚖️',
    'Writing configuration 📜',
    'Starting control-plane 🕹️',
    'Installing CNI 🔌',
    host.spec.localStorage !== undefined && 'Installing StorageClass 💾',
    masters > 1 && 'Joining more control-plane nodes 🎮',
    workers > 0 && 'Joining worker nodes 🚜',
  ].filter((step) => step !== false)
}

/** Undefined without `--config`. */
function* readConfig({ process, flags }: InstallerCall): Task<Fields | undefined> {
  const path = flags.get('config')
  if (!path) return undefined
  if (path === '-') return decode(textOf(yield* readAll(process.input, configBytesMax)))
  const operation = `failed to create cluster: error reading file: open ${path}`
  return decode(textOf(unwrapFile(yield* readPath(process.files, path), operation)))
}

/** The command for another run, which has only the files of the home directory. */
function repeatedCommand(
  { process, flags }: InstallerCall,
  name: string,
  document?: Fields,
): string {
  const command = `kind create cluster --name ${name}`
  if (!document) return command
  const path = flags.text('config')
  const isAtHome = `${process.files.cwd}/`.startsWith(`${process.variables.get('HOME')}/`)
  return isAtHome && /^(\.\/)?\w/.test(path)
    ? `${command} ${formatCommandLine(['--config', path])}`
    : `${formatCommandLine(['echo', JSON.stringify(document)])} | ${command} --config -`
}
