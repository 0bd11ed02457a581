// The subcommands and flags of the real kubeadm that are refused here.
import type { UnreadOptions } from '../../../api/machinery/not-simulated'

const commands = new Set([
  'alpha',
  'certs generate-csr',
  'completion',
  'config migrate',
  'config print reset-defaults',
  'config print upgrade-defaults',
  'join phase',
  'reset phase',
  'upgrade apply phase',
  'upgrade diff',
  'upgrade node phase',
])

const printFlags = 'allow-missing-template-keys o output show-managed-fields'
const upgradeFlags = 'allow-experimental-upgrades allow-release-candidate-upgrades print-config'

/** A command also has the flags of the commands above it. */
const flagsByCommand = {
  '': 'rootfs',
  certs: 'cert-dir',
  'certs check-expiration': printFlags,
  config: 'kubeconfig',
  'config images': 'feature-gates image-repository',
  'config images list': printFlags,
  'config validate': 'allow-deprecated-api allow-experimental-api',
  init: 'dry-run feature-gates patches',
  'init phase': `apiserver-extra-args controller-manager-extra-args kubeconfig-dir print-manifest
    scheduler-extra-args`,
  join: 'apiserver-bind-port discovery-file dry-run patches skip-phases',
  reset: 'cert-dir config dry-run skip-phases',
  token: 'dry-run kubeconfig',
  'token create': 'config',
  'token list': printFlags,
  'upgrade apply': `${upgradeFlags} config dry-run patches skip-phases`,
  'upgrade node': 'config dry-run patches skip-phases',
  'upgrade plan': `${upgradeFlags} ${printFlags} config etcd-upgrade`,
}

/** `path` is a full name, such as `kubeadm upgrade diff`. */
export const isUnsimulatedCommand = (path: string): boolean =>
  commands.has(path.slice('kubeadm '.length))

/** Returns the real flags of a command that it doesn't define here. */
export const unreadFlagsOf = (path: string): UnreadOptions => ({
  refused: Object.entries(flagsByCommand)
    .flatMap(([command, flags]) => (path.startsWith(`kubeadm ${command}`.trim()) ? flags : []))
    .join(' '),
})
