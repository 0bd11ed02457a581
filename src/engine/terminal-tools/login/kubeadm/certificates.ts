// `kubeadm certs check-expiration` and `renew`, and `kubeadm kubeconfig user`. Mirrors certs.go and
// kubeconfig.go in cmd/kubeadm/app/cmd.

import type { ConfigMap } from '../../../api/generated/core-v1'
import type { Certificate } from '../../../api/pki/certificate'
import { issueKubeconfig, kubeadmAuthorities } from '../../../api/pki/kubeadm'
import { CONFIGMAPS } from '../../../api/resources'
import type { Task } from '../../../sim/task'
import { formatDate } from '../../../userland/shell/dates'
import { CliFailure } from '../../cobra/failure'
import { connect, formatKubeadmTable, formatShortDuration, type KubeadmCall } from './call'
import {
  announceFetch,
  type ClusterConfiguration,
  kubeadmConfig,
  parseClusterConfiguration,
} from './cluster-configuration'
import { localConfiguration } from './configuration-file'
import {
  hostOf,
  isExternal,
  issueOptions,
  managedCertificates,
  readCertificate,
  readManaged,
  renew,
} from './pki'

const embedded = 'embedded in the kubeconfig file for'

/** What `kubeadm certs renew` prints about each certificate. */
const purposes: { readonly [name: string]: string } = {
  'admin.conf': `${embedded} the admin to use and for kubeadm itself`,
  apiserver: 'for serving the Kubernetes API',
  'apiserver-etcd-client': 'the apiserver uses to access etcd',
  'apiserver-kubelet-client': 'for the API server to connect to kubelet',
  'controller-manager.conf': `${embedded} the controller manager to use`,
  'etcd-healthcheck-client': 'for liveness probes to healthcheck etcd',
  'etcd-peer': 'for etcd nodes to communicate with each other',
  'etcd-server': 'for serving etcd',
  'front-proxy-client': 'for the front proxy client',
  'scheduler.conf': `${embedded} the scheduler manager to use`,
  'super-admin.conf': `${embedded} the super-admin`,
}

/** Prefers the cluster's configuration, but works without it, as after an expiry. */
function* loadConfiguration(call: KubeadmCall, phase: string): Task<ClusterConfiguration> {
  if (call.flags.has('config')) return yield* localConfiguration(call)
  try {
    const client = connect(call)
    yield* announceFetch(call, phase)
    const result = yield* client.get<ConfigMap>(CONFIGMAPS, kubeadmConfig)
    if (result.ok) return parseClusterConfiguration(result.value.data?.ClusterConfiguration ?? '')
    yield* call.process.print(
      `[${phase}] Error reading configuration from the Cluster. Falling back to default configuration\n`,
    )
  } catch (error) {
    if (!(error instanceof CliFailure)) throw error
  }
  return yield* localConfiguration(call)
}

export function* checkExpiration(call: KubeadmCall): Task<void> {
  const configuration = yield* loadConfiguration(call, 'check-expiration')
  const now = call.process.computer.now()
  const row = (name: string, certificate: Certificate | undefined, more: readonly string[]) => {
    if (!certificate) return [`!MISSING! ${name}`]
    const { notAfter } = certificate
    const expires = formatDate(notAfter, '%b %d, %Y %H:%M UTC')
    return [name, expires, formatShortDuration(notAfter - now), ...more]
  }
  const managed = managedCertificates(configuration)
  const externally = (name: (typeof managed)[number]['authority']) =>
    isExternal(call, name) ? 'yes     ' : 'no      '
  const certificates = managed.map((entry) =>
    row(entry.name, readManaged(call, entry), [entry.authority, externally(entry.authority)]),
  )
  const authorities = kubeadmAuthorities
    .filter(({ name }) => managed.some(({ authority }) => authority === name))
    .map(({ name, file }) => row(name, readCertificate(call, file), [externally(name)]))
  const [times, authority] = [['EXPIRES', 'RESIDUAL TIME'], 'CERTIFICATE AUTHORITY']
  const tables = [
    [['CERTIFICATE', ...times, authority, 'EXTERNALLY MANAGED'], ...certificates],
    [[authority, ...times, 'EXTERNALLY MANAGED'], ...authorities],
  ]
  yield* call.process.print(tables.map((rows) => `\n${formatKubeadmTable(rows)}`).join(''))
}

/** Selects the entry that the first operand names, or all of them for `all`. */
function select<T>(call: KubeadmCall, entries: readonly T[], nameOf: (entry: T) => string) {
  const [requested] = call.operands
  const selected = entries.filter((entry) => requested === 'all' || requested === nameOf(entry))
  if (selected.length > 0) return selected
  const reason = requested ? `invalid subcommand "${requested}"` : 'missing subcommand'
  throw new CliFailure(`${reason}; use all or one of ${entries.map(nameOf).join(', ')}`)
}

export function* renewCertificates(call: KubeadmCall): Task<void> {
  const { process } = call
  const configuration = yield* loadConfiguration(call, 'renew')
  const selected = select(call, managedCertificates(configuration), ({ name }) => name)
  yield* process.print('\n')
  for (const managed of selected) {
    const purpose = `certificate ${purposes[managed.name]}`
    if (isExternal(call, managed.authority)) {
      yield* process.print(`Detected external ${managed.authority}, ${purpose} can't be renewed\n`)
    } else if (renew(call, configuration, managed)) yield* process.print(`${purpose} renewed\n`)
    else yield* process.print(`MISSING! ${purpose}\n`)
  }
  if (call.operands[0] !== 'all') return
  yield* process.print(
    '\nDone renewing certificates. You must restart the kube-apiserver, kube-controller-manager, kube-scheduler and etcd, so that they can use the new certificates.\n',
  )
}

export function* printUserKubeconfig(call: KubeadmCall): Task<void> {
  const { flags, process } = call
  const user = flags.get('client-name')
  if (user === undefined) throw new CliFailure('required flag(s) "client-name" not set')
  const configuration = yield* localConfiguration(call)
  const defaults = issueOptions(call, configuration, { name: user, authority: 'ca' })
  const validity = flags.duration('validity-period')
  const options = flags.has('validity-period') ? { ...defaults, validity } : defaults
  const entry = { name: '', user, groups: flags.list('org') }
  yield* process.print(issueKubeconfig(entry, hostOf(call, configuration), options).toString())
}
