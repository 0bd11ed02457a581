// `kubeadm certs check-expiration` and `renew`. Mirrors `newCmdCertsExpiration` and the `renew`
// subcommands in cmd/kubeadm/app/cmd/certs.go.
import type { Task } from '../../../sim/task'
import { type Micros, seconds } from '../../../sim/time'
import { formatDate } from '../../../userland/shell/dates'
import { formatKubeadmTable, type KubeadmCall, KubeadmFailure, readClusterVersion } from './call'

const kubernetesDirectory = '/etc/kubernetes'
const day = seconds(86_400)
const year = 365 * day

interface Certificate {
  readonly name: string
  readonly file: string
  /**
   * The name of the CA that signed this certificate. Undefined if the certificate is itself a CA.
   */
  readonly authority?: string
  /** The description of the certificate that `kubeadm certs renew` prints. */
  readonly purpose?: string
}

const pkiCertificate = (name: string, authority: string, purpose: string): Certificate => ({
  name,
  authority,
  purpose: `certificate ${purpose}`,
  file: `pki/${name.replace(/^etcd-/, 'etcd/')}.crt`,
})
const kubeconfigCertificate = (name: string, user: string): Certificate => ({
  name,
  authority: 'ca',
  file: name,
  purpose: `certificate embedded in the kubeconfig file for ${user}`,
})

const certificates: readonly Certificate[] = [
  kubeconfigCertificate('admin.conf', 'the admin to use and for kubeadm itself'),
  pkiCertificate('apiserver', 'ca', 'for serving the Kubernetes API'),
  pkiCertificate('apiserver-etcd-client', 'etcd-ca', 'the apiserver uses to access etcd'),
  pkiCertificate('apiserver-kubelet-client', 'ca', 'for the API server to connect to kubelet'),
  kubeconfigCertificate('controller-manager.conf', 'the controller manager to use'),
  pkiCertificate('etcd-healthcheck-client', 'etcd-ca', 'for liveness probes to healthcheck etcd'),
  pkiCertificate('etcd-peer', 'etcd-ca', 'for etcd nodes to communicate with each other'),
  pkiCertificate('etcd-server', 'etcd-ca', 'for serving etcd'),
  pkiCertificate('front-proxy-client', 'front-proxy-ca', 'for the front proxy client'),
  kubeconfigCertificate('scheduler.conf', 'the scheduler manager to use'),
  kubeconfigCertificate('super-admin.conf', 'the super-admin'),
]
const authorities: readonly Certificate[] = [
  { name: 'ca', file: 'pki/ca.crt' },
  { name: 'etcd-ca', file: 'pki/etcd/ca.crt' },
  { name: 'front-proxy-ca', file: 'pki/front-proxy-ca.crt' },
]

/**
 * Returns when a certificate expires: one year after its file's modification time, or ten years for
 * a CA. Undefined if the file is missing.
 */
function expiryOf({ process }: KubeadmCall, { file, authority }: Certificate): Micros | undefined {
  const found = process.files.stat(`${kubernetesDirectory}/${file}`)
  if (!found.ok) return undefined
  return found.value.modified + (authority === undefined ? 10 * year : year)
}

function formatResidualTime(remaining: Micros): string {
  if (remaining < 0) return '<invalid>'
  if (remaining >= year) return `${Math.floor(remaining / year)}y`
  return remaining >= 2 * day
    ? `${Math.floor(remaining / day)}d`
    : `${Math.floor(remaining / seconds(3600))}h`
}

export function* checkExpiration(call: KubeadmCall): Task<number> {
  yield* readClusterVersion(call, 'check-expiration')
  const now = call.process.computer.now()
  const rows = (all: readonly Certificate[]) =>
    all.map((certificate) => {
      const expiry = expiryOf(call, certificate)
      if (expiry === undefined) return [`!MISSING! ${certificate.name}`]
      const { name, authority } = certificate
      const times = [formatDate(expiry, '%b %d, %Y %H:%M UTC'), formatResidualTime(expiry - now)]
      return [name, ...times, ...(authority === undefined ? [] : [authority]), 'no      ']
    })
  const titles = ['EXPIRES', 'RESIDUAL TIME']
  const certificateHeading = [
    'CERTIFICATE',
    ...titles,
    'CERTIFICATE AUTHORITY',
    'EXTERNALLY MANAGED',
  ]
  const authorityHeading = ['CERTIFICATE AUTHORITY', ...titles, 'EXTERNALLY MANAGED']
  yield* call.process.print(
    `\n${formatKubeadmTable([certificateHeading, ...rows(certificates)])}\n${formatKubeadmTable([authorityHeading, ...rows(authorities)])}`,
  )
  return 0
}

/**
 * Runs `kubeadm certs renew all` or `kubeadm certs renew NAME`. Renewing a certificate only updates
 * its file's modification time.
 */
export function* renewCertificates(call: KubeadmCall): Task<number> {
  const [requested] = call.operands
  const selected = certificates.filter(({ name }) => requested === 'all' || requested === name)
  if (selected.length === 0) {
    const names = certificates.map(({ name }) => name).join(', ')
    throw new KubeadmFailure(`missing subcommand; "renew" takes all or one of ${names}`)
  }
  yield* readClusterVersion(call, 'renew')
  yield* call.process.print('\n')
  for (const { file, name, purpose } of selected) {
    if (!call.process.files.touch(`${kubernetesDirectory}/${file}`).ok) {
      yield* call.process.print(`MISSING! ${purpose}\n`)
      if (requested === name) return 1
    } else yield* call.process.print(`${purpose} renewed\n`)
  }
  if (requested === 'all') {
    yield* call.process.print(
      '\nDone renewing certificates. You must restart the kube-apiserver, kube-controller-manager, kube-scheduler and etcd, so that they can use the new certificates.\n',
    )
  }
  return 0
}
