// The `kubectl config` subcommands that list, set and delete clusters and users. Mirrors
// `setClusterOptions`, `setCredentialsOptions` and their siblings in k8s.io/kubectl/pkg/cmd/config.
import { encodeBase64 } from '../../../../std/base64'
import { CliFailure } from '../../../cobra/failure'
import type { Call, Command } from '../../call'
import { interfaceOf } from '../../interface/interface'
import { absolutePath } from '../../kubeconfig'
import { ConfigFiles, type KubeconfigSection } from './config-files'
import { rejectWrongArgCount } from './contexts'

const listCommand = (path: string, section: KubeconfigSection): Command => ({
  ...interfaceOf(path),
  *run(call) {
    const names = new ConfigFiles(call).entries(section).keys()
    yield* call.print(['NAME', ...names].map((name) => `${name}\n`).join(''))
  },
})

const deleteCommand = (path: string, section: KubeconfigSection, noun: string): Command => ({
  ...interfaceOf(path),
  *run(call) {
    if (yield* rejectWrongArgCount(call, 1)) return 0
    const [name = ''] = call.args
    const files = new ConfigFiles(call)
    if (!files.entries(section).has(name)) {
      throw new CliFailure(`cannot delete ${noun} ${name}, not in ${files.path}`)
    }
    files.delete(section, name)
    files.save()
    yield* call.print(`deleted ${noun} ${name} from ${files.path}\n`)
    return 0
  },
})

export const getClusters = listCommand('config get-clusters', 'clusters')
export const getUsers = listCommand('config get-users', 'users')
export const deleteCluster = deleteCommand('config delete-cluster', 'clusters', 'cluster')
export const deleteUser = deleteCommand('config delete-user', 'users', 'user')

/** The `set-cluster` flags that set the kubeconfig field of the same name. */
const clusterFlags = ['server', 'tls-server-name', 'certificate-authority', 'proxy-url']
/** The `set-credentials` flags that set the kubeconfig field of the same name. */
const userFlags = ['client-certificate', 'client-key', 'token', 'username', 'password']
/**
 * The flags that name a file. With `--embed-certs`, the file's content goes into the matching
 * `-data` field instead.
 */
export const fileFlags = ['certificate-authority', 'client-certificate', 'client-key']

function changesOf(call: Call, names: readonly string[]): { [name: string]: unknown } {
  const { flags } = call
  const changes: { [name: string]: unknown } = {}
  for (const name of names) {
    if (!flags.has(name)) continue
    const value = flags.text(name)
    if (!fileFlags.includes(name)) changes[name] = value
    else if (flags.is('embed-certs')) {
      changes[`${name}-data`] = readBase64(call, value)
      changes[name] = undefined
    } else {
      changes[name] = absolutePath(call.env.files.cwd, value)
      changes[`${name}-data`] = undefined
    }
  }
  return changes
}

export function readBase64({ env }: Call, path: string): string {
  const read = env.files.read(path)
  if (read.ok) return encodeBase64(read.value)
  throw new CliFailure(`could not stat ${path}: stat ${path}: no such file or directory`)
}

export const setCluster: Command = {
  ...interfaceOf('config set-cluster'),
  *run(call) {
    if (yield* rejectWrongArgCount(call, 1)) return 1
    const { flags, args } = call
    const [name = ''] = args
    const files = new ConfigFiles(call)
    const changes = changesOf(call, clusterFlags)
    if (flags.has('insecure-skip-tls-verify')) {
      const isInsecure = flags.is('insecure-skip-tls-verify')
      changes['insecure-skip-tls-verify'] = isInsecure || undefined
      if (isInsecure) {
        changes['certificate-authority'] = undefined
        changes['certificate-authority-data'] = undefined
      }
    }
    files.set('clusters', name, { ...files.entries('clusters').get(name), ...changes })
    files.save()
    yield* call.print(`Cluster "${name}" set.\n`)
    return 0
  },
}

export const setCredentials: Command = {
  ...interfaceOf('config set-credentials'),
  *run(call) {
    if (yield* rejectWrongArgCount(call, 1)) return 1
    const { flags, args } = call
    const [name = ''] = args
    if (flags.text('token') && (flags.text('username') || flags.text('password'))) {
      throw new CliFailure(
        'you cannot specify more than one authentication method at the same time: --token, --username/--password',
      )
    }
    const files = new ConfigFiles(call)
    const changes = changesOf(call, userFlags)
    // A token and a username with password exclude each other, so setting one clears the other.
    if (flags.has('token')) Object.assign(changes, { username: undefined, password: undefined })
    else if (flags.has('username') || flags.has('password')) changes.token = undefined
    files.set('users', name, { ...files.entries('users').get(name), ...changes })
    files.save()
    yield* call.print(`User "${name}" set.\n`)
    return 0
  },
}
