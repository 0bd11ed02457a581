// The `kubeadm` program, with a subset of the subcommands of `NewKubeadmCommand` in
// cmd/kubeadm/app/cmd.

import { optionNames, unreadGap } from '../../../api/machinery/not-simulated'
import type { ProcessEnv } from '../../../sim/process'
import type { Task } from '../../../sim/task'
import { bytesOf } from '../../../std/bytes'
import { refusedGap } from '../../../std/gap'
import { defineFlags } from '../../../std/pflag/flags'
import { reportGap } from '../../../userland/shell/options'
import type { Process, Program } from '../../../userland/shell/process'
import { type CobraCommand, type CommandTable, commandTree } from '../../cobra/command'
import { type Cli, type FoundCommand, parseCommandLine } from '../../cobra/dispatch'
import { CliFailure, exitCodeOf } from '../../cobra/failure'
import { defineUnreadFlags } from '../../cobra/flag-gaps'
import type { KubeadmCall, KubeadmHost } from './call'
import { checkExpiration, printUserKubeconfig, renewCertificates } from './certificates'
import { localConfiguration, readDocuments } from './configuration-file'
import { printCertificateKey } from './copy-certificates'
import { parseDiscovery } from './discovery'
import { init, initPhase } from './init/init'
import { loadInitData, printInitDefaults } from './init/init-configuration'
import { join } from './join'
import { loadJoinCall, printJoinDefaults } from './node-configuration'
import { ignoredChecks, pullImage } from './preflight'
import { reset } from './reset'
import { isUnsimulatedCommand, unreadFlagsOf } from './support'
import { runCreateToken, runDeleteTokens, runGenerateToken, runListTokens } from './tokens'
import { applyUpgrade, upgradeNode } from './upgrade'
import { planUpgrade } from './upgrade-plan'

const allFlags = defineFlags({
  bool: `certificate-renewal=true cleanup-tmp-dir control-plane etcd-upgrade=true f|force
    discovery-token-unsafe-skip-ca-verification print-join-command skip-certificate-key-print
    skip-token-print upload-certs y|yes`,
  duration: 'token-ttl ttl validity-period',
  string: `apiserver-advertise-address apiserver-bind-port cert-dir certificate-key client-name config
    control-plane-endpoint cri-socket description discovery-token image-repository kubeconfig
    kubernetes-version node-name o|output pod-network-cidr service-cidr service-dns-domain
    tls-bootstrap-token token`,
  strings: `apiserver-cert-extra-sans component-configs discovery-token-ca-cert-hash groups
    ignore-preflight-errors org skip-phases usages`,
})

/** Defines a subcommand with the named flags, which are separated by spaces. */
const command = (run: (call: KubeadmCall) => Task<void>, flagNames?: string) => ({
  run,
  flags: optionNames(flagNames).flatMap((name) => allFlags.filter((flag) => flag.name === name)),
})

const checked = 'kubeconfig ignore-preflight-errors'
const upgradeFlags = `${checked} certificate-renewal etcd-upgrade`
const initFlags = `apiserver-advertise-address apiserver-bind-port apiserver-cert-extra-sans cert-dir
  certificate-key config control-plane-endpoint cri-socket ignore-preflight-errors image-repository
  kubernetes-version node-name pod-network-cidr service-cidr service-dns-domain
  skip-certificate-key-print skip-token-print token token-ttl upload-certs`
const joinFlags = `apiserver-advertise-address certificate-key control-plane cri-socket discovery-token
  discovery-token-ca-cert-hash discovery-token-unsafe-skip-ca-verification ignore-preflight-errors
  config node-name tls-bootstrap-token token`

export const commands: CommandTable<KubeadmCall> = {
  'certs certificate-key': command(printCertificateKey),
  'certs check-expiration': command(checkExpiration, 'config kubeconfig'),
  'certs renew': command(renewCertificates, 'config kubeconfig'),
  'config images list': command(listImages, 'config kubernetes-version'),
  'config images pull': command(pullImages, 'config cri-socket kubernetes-version'),
  'config print init-defaults': command(printInitDefaults, 'component-configs'),
  'config print join-defaults': command(printJoinDefaults),
  'config validate': command(validateConfiguration, 'config'),
  init: command(init, `${initFlags} skip-phases`),
  'init phase': command(initPhase, `${initFlags} kubeconfig`),
  join: command(join, joinFlags),
  'kubeconfig user': command(printUserKubeconfig, 'client-name config org validity-period'),
  reset: command(reset, `${checked} cleanup-tmp-dir cri-socket force`),
  'token create': command(
    runCreateToken,
    'certificate-key description groups kubeconfig print-join-command ttl usages',
  ),
  'token delete': command(runDeleteTokens, 'kubeconfig'),
  'token generate': command(runGenerateToken),
  'token list': command(runListTokens, 'kubeconfig'),
  'upgrade apply': command(applyUpgrade, `${upgradeFlags} force yes`),
  'upgrade node': command(upgradeNode, upgradeFlags),
  'upgrade plan': command(planUpgrade, checked),
  version: command(printVersion, 'output'),
}

const usage = `Usage:
  kubeadm [command]

Available Commands:
${Object.keys(commands)
  .map((path) => `  ${path}\n`)
  .join('')}`

function assertSimulated(path: string): void {
  if (isUnsimulatedCommand(path)) throw new CliFailure(refusedGap('program', path))
}

const cli: Cli<CobraCommand<KubeadmCall>> = {
  root: commandTree('kubeadm', commands),
  globalFlags: defineUnreadFlags({ ignored: 'v|v=' }),
  describeUnknownCommand(word, { path }) {
    assertSimulated(`${path} ${word}`)
    return `unknown command "${word}" for "${path}"\n${usage}`
  },
  describeFlagError({ message, unknownFlag }, found) {
    assertSimulated(`${found.path} ${found.firstOperand}`)
    if (!unknownFlag) return message
    const given = { name: unknownFlag.replace(/^-+/, ''), spelling: unknownFlag }
    return unreadGap([given], unreadFlagsOf(found.path)) ?? `${message}\n${helpOf(found)}`
  },
}

function helpOf({ command, path, definitions }: FoundCommand<CobraCommand<KubeadmCall>>): string {
  if (!command.run) return usage
  return `Flags of ${path}:\n${definitions.map(({ name }) => `      --${name}\n`).join('')}`
}

export function kubeadm(env: ProcessEnv, host: KubeadmHost): Program {
  const hint = 'To see the stack trace of this error execute with --v=5 or higher'
  return (process) =>
    exitCodeOf(process.computer, run(env, host, process), ({ message }) =>
      process.errors.write(bytesOf(`error: ${message}\n${hint}\n`)),
    )
}

function* run(env: ProcessEnv, host: KubeadmHost, process: Process): Task<unknown> {
  const found = yield* parseCommandLine(cli, process.args.slice(1), process.errors)
  const { command, path, flags } = found
  if (flags.is('help') || command === cli.root) return yield* process.print(helpOf(found))
  if (!command.run) throw new CliFailure(`missing subcommand\n${usage}`)
  const { operands } = flags
  assertSimulated(`${path} ${operands[0]}`)
  if (found.gap) yield* reportGap(process, found.gap)
  const documents = yield* readDocuments(process.files, flags.get('config'))
  const call = { env, process, host, operands, flags, documents }
  // An invalid list fails before the first phase.
  if (flags.defines('ignore-preflight-errors')) ignoredChecks(call)
  return yield* command.run(call)
}

function* printVersion({ process, host: { build }, flags }: KubeadmCall): Task<void> {
  const output = flags.get('output')
  if (output === 'short') yield* process.print(`${build.gitVersion}\n`)
  else if (output === 'json') {
    yield* process.print(`${JSON.stringify({ clientVersion: build }, null, 2)}\n`)
  } else if (output === 'yaml') {
    const lines = Object.entries(build).map(([name, value]) => {
      return `  ${name}: ${/^\d+$/.test(value) ? `"${value}"` : value}\n`
    })
    yield* process.print(`clientVersion:\n${lines.join('')}`)
  } else if (output !== undefined) {
    throw new CliFailure(`invalid output format: ${output}`)
  } else {
    const fields = Object.entries(build).map(
      ([name, value]) => `${name.charAt(0).toUpperCase()}${name.slice(1)}:"${value}"`,
    )
    yield* process.print(`kubeadm version: &version.Info{${fields.join(', ')}}\n`)
  }
}

function* validateConfiguration(call: KubeadmCall): Task<void> {
  if (!call.flags.has('config')) throw new CliFailure('the --config flag is mandatory')
  const has = (kind: string) => call.documents.has(`${kind}Configuration`)
  if (has('Join')) parseDiscovery(yield* loadJoinCall(call))
  if (has('Init') || has('Cluster') || !has('Join')) yield* loadInitData(call)
  yield* call.process.print('ok\n')
}

function* imagesOf(call: KubeadmCall): Task<readonly string[]> {
  return call.host.images((yield* localConfiguration(call)).kubernetesVersion)
}

function* listImages(call: KubeadmCall): Task<void> {
  for (const image of yield* imagesOf(call)) yield* call.process.print(`${image}\n`)
}

function* pullImages(call: KubeadmCall): Task<void> {
  for (const image of yield* imagesOf(call)) {
    const error = yield* pullImage(call, image)
    if (error !== undefined) throw new CliFailure(error)
    yield* call.process.print(`[config/images] Pulled ${image}\n`)
  }
}
