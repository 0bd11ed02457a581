import type { ComponentFlags } from './flags'
import { commandFailed, etcdUnreachable, type StartupFailure } from './startup-failure'

/** The prefixes that components log before the path of a missing file. */
const open = 'open '
const stat = 'stat '
const authentication = 'failed to get delegated authentication kubeconfig: '

const delegation = {
  'authentication-kubeconfig': `${authentication}${authentication}${stat}`,
  'authorization-kubeconfig': `failed to get delegated authorization kubeconfig: ${stat}`,
}

const requiredFiles: { readonly [program: string]: { readonly [flag: string]: string } } = {
  'kube-apiserver': {
    'client-ca-file': open,
    'requestheader-client-ca-file': open,
    'service-account-key-file': open,
    'service-account-signing-key-file': `failed to parse service-account-issuer-key-file: ${open}`,
    'tls-cert-file': open,
    'tls-private-key-file': open,
  },
  'kube-controller-manager': {
    kubeconfig: stat,
    ...delegation,
    'client-ca-file': `unable to load client CA provider: ${open}`,
    'requestheader-client-ca-file': `unable to create request header authentication config: ${open}`,
  },
  'kube-scheduler': delegation,
  'cloud-controller-manager': { kubeconfig: stat, ...delegation },
}

const etcdClientFiles = ['etcd-cafile', 'etcd-certfile', 'etcd-keyfile']
const memberFiles = ['cert-file', 'key-file', 'trusted-ca-file']
const notFound = 'no such file or directory'

/**
 * Checks the files that a component's flags name, and returns the startup failure for the first
 * missing one. Undefined if all exist.
 */
export function checkRequiredFiles(
  program: string,
  flags: ComponentFlags,
  exists: (path: string) => boolean,
): StartupFailure | undefined {
  const firstMissing = (names: readonly string[]) =>
    names.flatMap((name) => flags.list(name)).find((path) => !exists(path))
  for (const [flag, prefix] of Object.entries(requiredFiles[program] ?? {})) {
    const path = firstMissing([flag])
    if (path) return commandFailed(`${prefix}${path}: ${notFound}`)
  }
  if (program === 'kube-apiserver') {
    const path = firstMissing(etcdClientFiles)
    return path === undefined ? undefined : etcdUnreachable(`open ${path}: ${notFound}`)
  }
  const path = program === 'etcd' ? firstMissing(memberFiles) : undefined
  if (path === undefined) return undefined
  const error = `open ${path}: ${notFound}`
  const output = { level: 'fatal', caller: 'etcdmain/etcd.go:204', msg: 'listener failed', error }
  return { output: JSON.stringify(output), exitCode: 1 }
}
