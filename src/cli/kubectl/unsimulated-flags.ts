// The flags of the real kubectl that this one accepts but doesn't read. `unsimulated-flags.test.ts`
// checks that each command's code reads all of its other flags.
import { notSimulatedNotice, optionNames } from '../../api/machinery/not-simulated'
import type { Flag, Flags } from '../../std/pflag/flags'
import type { ConfigEntry } from './kubeconfig'

export interface UnreadFlags {
  /** The flags that would change something. Setting one prints a notice. */
  readonly unsimulated?: string
  /** The flags that change nothing that the user can observe here, or that kubectl ignores too. */
  readonly redundant?: string
}

export const unreadGlobalFlags: UnreadFlags = {
  unsimulated: 'profile profile-output vmodule match-server-version',
  redundant: 'cache-dir disable-compression log-flush-frequency',
}

/** The unread flags of each command, by its path without `kubectl`. */
export const unreadFlags: { readonly [command: string]: UnreadFlags } = {
  'api-resources': { redundant: 'cached' },
  apply: { unsimulated: 'overwrite', redundant: 'openapi-patch' },
  'apply edit-last-applied': { unsimulated: 'windows-line-endings' },
  attach: { unsimulated: 'detach-keys' },
  'cluster-info dump': { redundant: 'pod-running-timeout' },
  'config set-credentials': {
    unsimulated: `auth-provider auth-provider-arg exec-api-version exec-arg exec-command exec-env
      exec-interactive-mode exec-provide-cluster-info`,
  },
  'config view': { unsimulated: 'merge' },
  cp: { unsimulated: 'retries' },
  create: { unsimulated: 'windows-line-endings' },
  describe: { redundant: 'chunk-size' },
  diff: { unsimulated: 'prune prune-allowlist', redundant: 'concurrency' },
  drain: { redundant: 'chunk-size' },
  edit: { unsimulated: 'windows-line-endings' },
  events: { redundant: 'chunk-size' },
  exec: { unsimulated: 'filename' },
  'kuberc view': { unsimulated: 'allow-missing-template-keys show-managed-fields template' },
  kustomize: {
    unsimulated: `as-current-user enable-alpha-plugins enable-helm env helm-api-versions helm-command
      helm-debug helm-kube-version load-restrictor mount network network-name`,
  },
  logs: { redundant: 'insecure-skip-tls-verify-backend' },
  'port-forward': { unsimulated: 'address' },
  proxy: {
    unsimulated: 'address api-prefix append-server-path unix-socket www www-prefix',
    redundant: 'keepalive',
  },
  run: {
    unsimulated: 'detach-keys',
    redundant: 'cascade filename force grace-period kustomize recursive timeout wait',
  },
  'set selector': { unsimulated: 'resource-version' },
  'top node': { redundant: 'use-protocol-buffers' },
  'top pod': { redundant: 'use-protocol-buffers' },
}

/**
 * Returns the notice for a command line's unsimulated flags. Undefined if there are none, or if
 * they only repeat their defaults.
 */
export function unsimulatedFlagsNotice(
  path: string,
  flags: Flags,
  globalFlags: readonly Flag[],
): string | undefined {
  const own = unreadFlags[path.replace(/^kubectl /, '')] ?? {}
  // A command's own flag, such as `debug --profile`, shadows the global one.
  const ignored = [
    ...changedAmong(flags, own),
    ...changedAmong(flags.subset(globalFlags), unreadGlobalFlags),
  ]
  return notSimulatedNotice(ignored.map((name) => `--${name}`))
}

const unsimulatedClusterFields = ['proxy-url']

/** Returns the notice for a kubeconfig cluster's unsimulated fields. Undefined if it sets none. */
export function unsimulatedFieldsNotice(cluster: ConfigEntry): string | undefined {
  const names = unsimulatedClusterFields.filter((name) => cluster[name])
  return notSimulatedNotice(names, 'kubeconfig field')
}

const changedAmong = (flags: Flags, { unsimulated }: UnreadFlags) =>
  optionNames(unsimulated).filter((name) => !flags.isDefault(name))
