// The `kubeadm` program, with a subset of the subcommands of `NewKubeadmCommand` in
// cmd/kubeadm/app/cmd.
import { ApiClient } from '../../../client/api-client'
import type { Identity } from '../../../client/request'
import { type Cri, criServiceName } from '../../../node/runtime/cri'
import type { ProcessEnv } from '../../../sim/process'
import { type Task, wait } from '../../../sim/task'
import type { Program } from '../../../userland/shell/process'
import { type Call, isMaster, KubeadmFailure, type KubeadmRelease } from './call'
import { checkExpiration, renew } from './certificates'
import { create, generate, list, remove } from './tokens'
import { plan, upgradeNode } from './upgrade'

type Command = (call: Call) => Task<number>

const commands: { readonly [words: string]: Command } = {
  'certs check-expiration': checkExpiration,
  'certs renew': renew,
  'config images list': images,
  'config images pull': pull,
  'token create': create,
  'token delete': remove,
  'token generate': generate,
  'token list': list,
  'upgrade node': upgradeNode,
  'upgrade plan': plan,
  init: refuse,
  join: refuse,
  version,
}
const flagsAlone = ['print-join-command', 'help', 'h', 'yes', 'y', 'allow-missing-template-keys']
const letters: { readonly [letter: string]: string } = { o: 'output' }

const usage = `Usage:
  kubeadm [command]

Available Commands:
${Object.keys(commands)
  .map((words) => `  ${words}\n`)
  .join('')}`

/** Creates the `kubeadm` program, which authenticates to the API servers as `identity`. */
export function kubeadm(env: ProcessEnv, release: KubeadmRelease, identity: Identity): Program {
  return function* (process) {
    const { operands, flags } = read(process.args.slice(1))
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
      const more = 'To see the stack trace of this error execute with --v=5 or higher'
      yield* process.errors.write(`${error.message}\n${more}\n`)
      return 1
    }
  }
}

function read(words: readonly string[]): Pick<Call, 'operands' | 'flags'> {
  const operands: string[] = []
  const flags = new Map<string, string>()
  const rest = [...words]
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const [, given, value] = /^--?([\w-]+)(?:=(.*))?$/.exec(word) ?? []
    if (given === undefined) operands.push(word)
    else {
      const name = letters[given] ?? given
      flags.set(name, value ?? (flagsAlone.includes(name) ? 'true' : (rest.shift() ?? '')))
    }
  }
  return { operands, flags }
}

function* version({ process, release, flags }: Call): Task<number> {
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

function* images({ process, release }: Call): Task<number> {
  yield* process.print(release.images.map((image) => `${image}\n`).join(''))
  return 0
}

function* pull({ env, process, release }: Call): Task<number> {
  for (const image of release.images) {
    const cri = env.host.find<Cri>(criServiceName)
    const pulled = cri && (yield* wait(cri.pullImage(image)))
    if (!pulled?.ok) {
      const why = pulled ? pulled.error : 'the container runtime is not running'
      throw new KubeadmFailure(`failed to pull image "${image}": ${why}`)
    }
    yield* process.print(`[config/images] Pulled ${image}\n`)
  }
  return 0
}

/**
 * Fails `kubeadm init` and `kubeadm join` with preflight errors, because every machine that has
 * kubeadm is already part of a cluster.
 */
function* refuse(call: Call): Task<number> {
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
