// The `kubeadm` program, with a subset of the subcommands of `NewKubeadmCommand` in
// cmd/kubeadm/app/cmd.
import { ApiClient } from '../../../client/api-client'
import type { Identity } from '../../../client/request'
import { type Cri, criServiceName } from '../../../node/runtime/cri'
import type { ProcessEnv } from '../../../sim/process'
import { type Task, wait } from '../../../sim/task'
import type { Program } from '../../../userland/shell/process'
import { isMaster, type KubeadmCall, KubeadmFailure, type KubeadmRelease } from './call'
import { checkExpiration, renewCertificates } from './certificates'
import { runCreateToken, runDeleteTokens, runGenerateToken, runListTokens } from './tokens'
import { planUpgrade, upgradeNode } from './upgrade'

type Command = (call: KubeadmCall) => Task<number>

const commands: { readonly [words: string]: Command } = {
  'certs check-expiration': checkExpiration,
  'certs renew': renewCertificates,
  'config images list': listImages,
  'config images pull': pullImages,
  'token create': runCreateToken,
  'token delete': runDeleteTokens,
  'token generate': runGenerateToken,
  'token list': runListTokens,
  'upgrade node': upgradeNode,
  'upgrade plan': planUpgrade,
  init: failPreflight,
  join: failPreflight,
  version: printVersion,
}
const booleanFlags = ['print-join-command', 'help', 'h', 'yes', 'y', 'allow-missing-template-keys']
const shortFlags: { readonly [letter: string]: string } = { o: 'output' }

const usage = `Usage:
  kubeadm [command]

Available Commands:
${Object.keys(commands)
  .map((words) => `  ${words}\n`)
  .join('')}`

/** Creates the `kubeadm` program, which authenticates to the API servers as `identity`. */
export function kubeadm(env: ProcessEnv, release: KubeadmRelease, identity: Identity): Program {
  return function* (process) {
    const { operands, flags } = parseArgs(process.args.slice(1))
    const name = [3, 2, 1]
      .map((count) => operands.slice(0, count).join(' '))
      .find((words) => Object.hasOwn(commands, words))
    if (name === undefined || flags.has('help')) {
      if (operands.length === 0 || flags.has('help')) {
        yield* process.print(usage)
        return 0
      }
      const text = `unknown command "${operands.join(' ')}" for "kubeadm"`
      yield* process.errors.write(`${text}. What this one knows:\n${usage}`)
      return 1
    }
    const client = new ApiClient(env, { server: release.endpoint, identity, userAgent: 'kubeadm' })
    const rest = operands.slice(name.split(' ').length)
    try {
      const call = { env, process, client, release, operands: rest, flags }
      return yield* (commands[name] as Command)(call)
    } catch (error) {
      if (!(error instanceof KubeadmFailure)) throw error
      const hint = 'To see the stack trace of this error execute with --v=5 or higher'
      yield* process.errors.write(`${error.message}\n${hint}\n`)
      return 1
    }
  }
}

function parseArgs(args: readonly string[]): Pick<KubeadmCall, 'operands' | 'flags'> {
  const operands: string[] = []
  const flags = new Map<string, string>()
  const rest = [...args]
  for (let arg = rest.shift(); arg !== undefined; arg = rest.shift()) {
    const [, flagName, value] = /^--?([\w-]+)(?:=(.*))?$/.exec(arg) ?? []
    if (flagName === undefined) operands.push(arg)
    else {
      const name = shortFlags[flagName] ?? flagName
      flags.set(name, value ?? (booleanFlags.includes(name) ? 'true' : (rest.shift() ?? '')))
    }
  }
  return { operands, flags }
}

function* printVersion({ process, release, flags }: KubeadmCall): Task<number> {
  const { build } = release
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
    throw new KubeadmFailure(`invalid output format: ${output}`)
  } else {
    const fields = Object.entries(build).map(
      ([name, value]) => `${name.charAt(0).toUpperCase()}${name.slice(1)}:"${value}"`,
    )
    yield* process.print(`kubeadm version: &version.Info{${fields.join(', ')}}\n`)
  }
  return 0
}

function* listImages({ process, release }: KubeadmCall): Task<number> {
  yield* process.print(release.images.map((image) => `${image}\n`).join(''))
  return 0
}

function* pullImages({ env, process, release }: KubeadmCall): Task<number> {
  for (const image of release.images) {
    const cri = env.host.find<Cri>(criServiceName)
    const pulled = cri && (yield* wait(cri.pullImage(image)))
    if (!pulled?.ok) {
      const reason = pulled ? pulled.error : 'the container runtime is not running'
      throw new KubeadmFailure(`failed to pull image "${image}": ${reason}`)
    }
    yield* process.print(`[config/images] Pulled ${image}\n`)
  }
  return 0
}

/**
 * Fails `kubeadm init` and `kubeadm join` with preflight errors, because every machine that has
 * kubeadm is already part of a cluster.
 */
function* failPreflight(call: KubeadmCall): Task<number> {
  const { process } = call
  yield* process.print('[preflight] Running pre-flight checks\n')
  const files = isMaster(call)
    ? Object.keys(call.release.manifests).map((name) => `/etc/kubernetes/manifests/${name}.yaml`)
    : ['/etc/kubernetes/kubelet.conf', '/etc/kubernetes/pki/ca.crt']
  const errors = files
    .filter((file) => process.files.exists(file))
    .map((file) => `	[ERROR FileAvailable-${file.replaceAll('/', '-')}]: ${file} already exists\n`)
  throw new KubeadmFailure(`error execution phase preflight: [preflight] Some fatal errors occurred:
	[ERROR Port-10250]: Port 10250 is in use
${errors.join('')}[preflight] If you know what you are doing, you can make a check non-fatal with \`--ignore-preflight-errors=...\``)
}
