// The flags of the real kubectl that this one accepts but doesn't read. `unsimulated-flags.test.ts`
// checks that each command's code reads all of its other flags.
import { ignoredOptions, type UnreadOptions, unreadGap } from '../../api/machinery/not-simulated'
import type { Gap } from '../../std/gap'
import type { Flag, Flags } from '../../std/pflag/flags'
import { changedFlags } from '../cobra/flag-gaps'
import type { ConfigEntry } from './kubeconfig'

export const unreadGlobalFlags: UnreadOptions = {
  ignored: 'profile profile-output vmodule match-server-version',
  redundant: 'cache-dir disable-compression log-flush-frequency',
}

/** The unread flags of each command, by its path without `kubectl`. */
export const unreadFlags: { readonly [command: string]: UnreadOptions } = {
  'api-resources': { redundant: 'cached' },
  apply: { refused: 'overwrite', redundant: 'openapi-patch' },
  'apply edit-last-applied': { ignored: 'windows-line-endings' },
  attach: { ignored: 'detach-keys' },
  'cluster-info dump': { redundant: 'pod-running-timeout' },
  'config set-credentials': {
    refused: `auth-provider auth-provider-arg exec-api-version exec-arg exec-command exec-env
      exec-interactive-mode exec-provide-cluster-info`,
  },
  'config view': { ignored: 'merge' },
  cp: { ignored: 'retries' },
  create: { ignored: 'windows-line-endings' },
  describe: { redundant: 'chunk-size' },
  diff: { refused: 'prune prune-allowlist', redundant: 'concurrency' },
  drain: { redundant: 'chunk-size' },
  edit: { ignored: 'windows-line-endings' },
  events: { redundant: 'chunk-size' },
  exec: { refused: 'filename' },
  'kuberc view': { ignored: 'allow-missing-template-keys show-managed-fields template' },
  kustomize: {
    ignored: `as-current-user enable-alpha-plugins enable-helm env helm-api-versions helm-command
      helm-debug helm-kube-version mount network network-name`,
  },
  logs: { redundant: 'insecure-skip-tls-verify-backend' },
  proxy: {
    refused: 'api-prefix unix-socket www',
    ignored: 'append-server-path www-prefix',
    redundant: 'keepalive',
  },
  run: {
    ignored: 'detach-keys',
    redundant: 'cascade filename force grace-period kustomize recursive timeout wait',
  },
  'set selector': { refused: 'resource-version' },
  'top node': { redundant: 'use-protocol-buffers' },
  'top pod': { redundant: 'use-protocol-buffers' },
}

/**
 * Returns the gap of a command line's unsimulated flags. Undefined if there are none, or if
 * they only repeat their defaults.
 */
export function unreadFlagsGap(
  path: string,
  flags: Flags,
  globalFlags: readonly Flag[],
): Gap | undefined {
  const own = unreadFlags[path.replace(/^kubectl /, '')] ?? {}
  // A command's own flag, such as `debug --profile`, shadows the global one.
  return (
    unreadGap(changedFlags(flags), own) ??
    unreadGap(changedFlags(flags.subset(globalFlags)), unreadGlobalFlags)
  )
}

const unsimulatedClusterFields = ['proxy-url']

/** Returns the gap of a kubeconfig cluster's unsimulated fields. Undefined if it sets none. */
export function clusterFieldsGap(cluster: ConfigEntry): Gap | undefined {
  const names = unsimulatedClusterFields.filter((name) => cluster[name])
  return ignoredOptions(names, 'kubeconfig field', 'field')
}
