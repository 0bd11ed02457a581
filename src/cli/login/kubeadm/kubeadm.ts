// The `kubeadm` program, with a subset of the subcommands of `NewKubeadmCommand` in
// cmd/kubeadm/app/cmd.

import type { ProcessEnv } from '../../../sim/process'
import type { Task } from '../../../sim/task'
import { bytesOf } from '../../../std/bytes'
import { reportUnsimulated } from '../../../userland/shell/options'
import type { Program } from '../../../userland/shell/process'
import { CliFailure } from '../../cobra/failure'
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
import { runCreateToken, runDeleteTokens, runGenerateToken, runListTokens } from './tokens'
import { applyUpgrade, upgradeNode } from './upgrade'
import { planUpgrade } from './upgrade-plan'

/** A subcommand, and the names of its flags, separated by spaces. */
type Command = readonly [run: (call: KubeadmCall) => Task<void>, flags?: string]

const checked = 'kubeconfig ignore-preflight-errors'
const upgradeFlags = `${checked} certificate-renewal etcd-upgrade`
const initFlags = `apiserver-advertise-address apiserver-bind-port apiserver-cert-extra-sans cert-dir
  certificate-key config control-plane-endpoint cri-socket ignore-preflight-errors image-repository
  kubernetes-version node-name pod-network-cidr service-cidr service-dns-domain
  skip-certificate-key-print skip-token-print token token-ttl upload-certs`
const joinFlags = `apiserver-advertise-address certificate-key control-plane cri-socket discovery-token
  discovery-token-ca-cert-hash discovery-token-unsafe-skip-ca-verification ignore-preflight-errors
  config node-name tls-bootstrap-token token`

export const commands = new Map<string, Command>([
  ['certs certificate-key', [printCertificateKey]],
  ['certs check-expiration', [checkExpiration, 'config kubeconfig']],
  ['certs renew', [renewCertificates, 'config kubeconfig']],
  ['config images list', [listImages, 'config kubernetes-version']],
  ['config images pull', [pullImages, 'config cri-socket kubernetes-version']],
  ['config print init-defaults', [printInitDefaults, 'component-configs']],
  ['config print join-defaults', [printJoinDefaults]],
  ['config validate', [validateConfiguration, 'config']],
  ['init', [init, `${initFlags} skip-phases`]],
  ['init phase', [initPhase, `${initFlags} kubeconfig`]],
  ['join', [join, joinFlags]],
  ['kubeconfig user', [printUserKubeconfig, 'client-name config org validity-period']],
  ['reset', [reset, `${checked} cleanup-tmp-dir cri-socket force`]],
  [
    'token create',
    [runCreateToken, 'certificate-key description groups kubeconfig print-join-command ttl usages'],
  ],
  ['token delete', [runDeleteTokens, 'kubeconfig']],
  ['token generate', [runGenerateToken]],
  ['token list', [runListTokens, 'kubeconfig']],
  ['upgrade apply', [applyUpgrade, `${upgradeFlags} force yes`]],
  ['upgrade node', [upgradeNode, upgradeFlags]],
  ['upgrade plan', [planUpgrade, checked]],
  ['version', [printVersion, 'output']],
])
const booleanFlags =
  `certificate-renewal cleanup-tmp-dir control-plane dry-run etcd-upgrade force help
  discovery-token-unsafe-skip-ca-verification print-join-command skip-certificate-key-print
  skip-token-print upload-certs yes`.split(/\s+/)
const shortFlags = new Map(Object.entries({ f: 'force', h: 'help', o: 'output', y: 'yes' }))

const usage = `Usage:
  kubeadm [command]

Available Commands:
${[...commands.keys()].map((words) => `  ${words}\n`).join('')}`

export function kubeadm(env: ProcessEnv, host: KubeadmHost): Program {
  return function* (process) {
    const { operands, flags } = parseArgs(process.args.slice(1))
    const name = [3, 2, 1]
      .map((count) => operands.slice(0, count).join(' '))
      .find((words) => commands.has(words) && !isSubcommand(words, operands[1]))
    const [run, flagNames] = commands.get(name ?? '') ?? []
    if (name === undefined || run === undefined) {
      const isHelp = operands.length === 0 || operands[0] === 'help' || flags.has('help')
      if (isHelp) yield* process.print(usage)
      else {
        const text = `unknown command, or Kubarium doesn't simulate it: kubeadm ${operands.join(' ')}`
        yield* process.errors.write(bytesOf(`${text}\n${usage}`))
      }
      return isHelp ? 0 : 1
    }
    const known = [...(flagNames?.split(/\s+/) ?? []), 'v']
    const help = `Flags of kubeadm ${name}:\n${known.map((flag) => `      --${flag}\n`).join('')}`
    const unknown = [...flags.keys()].find((flag) => !known.includes(flag))
    try {
      if (flags.has('help')) yield* process.print(help)
      else if (unknown !== undefined) {
        throw new CliFailure(`unknown flag, or Kubarium doesn't simulate it: --${unknown}\n${help}`)
      } else {
        yield* reportUnsimulated(process, flags.has('v') ? ['--v'] : [])
        const documents = yield* readDocuments(process.files, flags.get('config'))
        const rest = operands.slice(name.split(' ').length)
        const call = { env, process, host, operands: rest, flags, documents }
        // An invalid list fails before the first phase.
        if (known.includes('ignore-preflight-errors')) ignoredChecks(call)
        yield* run(call)
      }
      return 0
    } catch (error) {
      if (!(error instanceof CliFailure)) throw error
      const hint = 'To see the stack trace of this error execute with --v=5 or higher'
      yield* process.errors.write(bytesOf(`error: ${error.message}\n${hint}\n`))
      return 1
    }
  }
}

/** Whether the word after `init` or `join` names a subcommand, not an operand. */
const isSubcommand = (command: string, next: string | undefined): boolean =>
  command === 'init' ? next !== undefined : command === 'join' && next === 'phase'

function parseArgs(args: readonly string[]): Pick<KubeadmCall, 'operands' | 'flags'> {
  const operands: string[] = []
  const flags = new Map<string, string>()
  const rest = [...args]
  for (let arg = rest.shift(); arg !== undefined; arg = rest.shift()) {
    const [, flagName, given] =
      /^--?([\w-]+)(?:=(.*))?$/.exec(arg.replace(/^-v(?=\d)/, '-v=')) ?? []
    if (flagName === undefined) operands.push(arg)
    else {
      const name = shortFlags.get(flagName) ?? flagName
      const isBoolean = booleanFlags.includes(name)
      const value = given ?? (isBoolean ? 'true' : (rest.shift() ?? ''))
      flags.set(name, flags.has(name) && !isBoolean ? `${flags.get(name)},${value}` : value)
    }
  }
  return { operands, flags }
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
