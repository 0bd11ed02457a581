// The certificates and kubeconfigs that kubeadm creates: `GetDefaultCertList` in
// cmd/kubeadm/app/phases/certs, and `getKubeConfigSpecsBase` in phases/kubeconfig.
import { decodeBase64 } from '../../std/base64'
import { type Certificate, issueCertificate, type KeyPair } from './certificate'
import type { RequestTemplate } from './certificate-request'
import { altNamesFor } from './extensions'
import { EmbeddedKubeconfig } from './kubeconfig'
import { subjectFor } from './name'
import { deriveKey, fixedKeys } from './private-key'

const yearMicros = 365 * 86_400_000_000
/** A certificate is valid from this long before it is issued, to allow for clock skew. */
export const backdateMicros = 300_000_000
const keyUsages = ['digital signature', 'key encipherment']

export type AuthorityName = 'ca' | 'etcd-ca' | 'front-proxy-ca'

/** kubeadm's CAs. `file` is the path below /etc/kubernetes, without `.crt` or `.key`. */
export const kubeadmAuthorities: readonly {
  readonly name: AuthorityName
  readonly file: string
}[] = [
  { name: 'ca', file: 'pki/ca' },
  { name: 'etcd-ca', file: 'pki/etcd/ca' },
  { name: 'front-proxy-ca', file: 'pki/front-proxy-ca' },
]

/** The machine that certificates are issued for. */
export interface CertificateHost {
  readonly name: string
  readonly ip: string
  /** The name or address at which clients reach the API servers, without the port. */
  readonly controlPlaneEndpoint: string
  /** The cluster IP of the Service `kubernetes`. */
  readonly serviceIp: string
  readonly clusterName?: string
}

export interface KubeadmCertificate {
  /** The certificate's name in kubeadm's commands and output. */
  readonly name: string
  /** The path below /etc/kubernetes, without `.crt` or `.key`. */
  readonly file: string
  readonly authority: AuthorityName
  template(host: CertificateHost): RequestTemplate
}

/** The content of a client certificate for a Kubernetes user. */
export const clientTemplate = (user: string, groups?: readonly string[]): RequestTemplate => ({
  subject: subjectFor(user, groups),
  usages: [...keyUsages, 'client auth'],
})

const apiServerTemplate = (host: CertificateHost): RequestTemplate => ({
  subject: subjectFor('kube-apiserver'),
  usages: [...keyUsages, 'server auth'],
  ...altNamesFor([
    ...['', '.default', '.default.svc', '.default.svc.cluster.local'].map(
      (end) => `kubernetes${end}`,
    ),
    host.serviceIp,
    host.controlPlaneEndpoint,
    host.name,
    host.ip,
  ]),
})

const etcdMemberTemplate = ({ name, ip }: CertificateHost): RequestTemplate => ({
  subject: subjectFor(name),
  usages: [...keyUsages, 'server auth', 'client auth'],
  ...altNamesFor(['localhost', name, ip, '127.0.0.1', '::1']),
})

const certificateTable: readonly (readonly [
  string,
  AuthorityName,
  KubeadmCertificate['template'],
])[] = [
  ['apiserver', 'ca', apiServerTemplate],
  ['apiserver-etcd-client', 'etcd-ca', () => clientTemplate('kube-apiserver-etcd-client')],
  ['apiserver-kubelet-client', 'ca', () => clientTemplate('kube-apiserver-kubelet-client')],
  ['etcd-healthcheck-client', 'etcd-ca', () => clientTemplate('kube-etcd-healthcheck-client')],
  ['etcd-peer', 'etcd-ca', etcdMemberTemplate],
  ['etcd-server', 'etcd-ca', etcdMemberTemplate],
  ['front-proxy-client', 'front-proxy-ca', () => clientTemplate('front-proxy-client')],
]

/** The certificates in a master's pki directory. Those named `etcd-…` belong to an etcd member. */
export const kubeadmCertificates: readonly KubeadmCertificate[] = certificateTable.map(
  ([name, authority, template]) => ({
    name,
    authority,
    template,
    file: `pki/${name.replace(/^etcd-/, 'etcd/')}`,
  }),
)

export interface KubeadmKubeconfig {
  /** The file's name in /etc/kubernetes. */
  readonly name: string
  readonly user: string
  readonly groups?: readonly string[]
  /** Whether the file names the API server on the same master, instead of the load balancer. */
  readonly isLocal?: boolean
}

export const adminKubeconfig: KubeadmKubeconfig = {
  name: 'admin.conf',
  user: 'kubernetes-admin',
  groups: ['kubeadm:cluster-admins'],
}

/** The kubeconfigs of a master that joined the cluster. */
export const joinKubeconfigs: readonly KubeadmKubeconfig[] = [
  adminKubeconfig,
  { name: 'controller-manager.conf', user: 'system:kube-controller-manager', isLocal: true },
  { name: 'scheduler.conf', user: 'system:kube-scheduler', isLocal: true },
]

/** The kubeconfigs that `kubeadm init` creates on the first master. */
export const kubeadmKubeconfigs: readonly KubeadmKubeconfig[] = [
  ...joinKubeconfigs,
  { name: 'super-admin.conf', user: 'kubernetes-super-admin', groups: ['system:masters'] },
]

export const kubeletKubeconfig = (nodeName: string, isMaster: boolean): KubeadmKubeconfig => ({
  name: 'kubelet.conf',
  user: `system:node:${nodeName}`,
  groups: ['system:nodes'],
  isLocal: isMaster,
})

/** The default epoch of a cluster, in microseconds since 1970. */
const precomputedAt = 1_767_225_600_000_000
/**
 * The signatures of the CA certificates that were created at `precomputedAt`, in base64. Every boot
 * publishes these certificates, and must not wait for an RSA operation.
 */
const precomputedSignatures: { readonly [name in AuthorityName]?: string } = {
  ca: [
    't1RFAqUGwM/Tjig1+FsUAfgVpB/mmwTlWa3OqujBX1cRrLH70+/XsYlQao83DdD2slyN9GDRiKpm9AokYIRaZ9F1',
    '8IXjGFFp68q1LgZKaoLT3eWlPcNnR5XQV8OGJxUTLtXfwhJxwAWtX9rROtcZVVtB1Ql4Xyxjfo+PTBEvD7kmsRfz',
    '+9MHDUyESXSKbdOrwJ47jEMu6zH9/hAz0tmHi40FYyG37YW+fMZ0iUQZw+3lWtq1Vb/5q0yl3NZRydqEYezfOdpH',
    'Lu1+/DnzuXedMzxCp6vnXFzqLIbhWxAUScjM3LeRwVtpAV+Z6yEE3/aLvS3jaZ2srG2h0Fke0lFTHg==',
  ].join(''),
  'front-proxy-ca': [
    'b1Y3WUZ0M/Cj7nwP7wUdCW5XqXhuqTmy7dv0jHOpgeg7+pwZ4jzZKhErUPTHMWiwGynlWfrjCNycBp1UnKIfKspo',
    'dt5aWcrrOSqqLhKOfNT94hlUUvtLQ9I8mVh8Y8nS0Iid4rV0SJQ/gHmZlIBir6i3azIZL+qzQ0iDFs8bjV5g6wpq',
    '/etQ6eGzgoBc207lrkiyGeOELhiCOu4iaHQxA+gkiWqnBve3nxHMvxcMVn/VA31u8BQ5C137+A9ZAIBF64UbtaB8',
    'KErMt+sghoHBInLl/VoO8vPFMkFPQs9fzNqvpC1K6I0ZZ02aeP3AOtC8fsaK5510cnTl0T0IKncsog==',
  ].join(''),
}

/** Creates one of kubeadm's CAs, valid for ten years. The default key is the same in every run. */
export function createAuthority(name: AuthorityName, now: number, key = fixedKeys[name]): KeyPair {
  const commonName = name === 'ca' ? 'kubernetes' : name
  const template = {
    subject: subjectFor(commonName),
    usages: [...keyUsages, 'cert sign'],
    isCa: true,
    dnsNames: [commonName],
    notBefore: now - backdateMicros,
    notAfter: now + 10 * yearMicros,
  }
  const precomputed =
    now === precomputedAt && key === fixedKeys[name] ? precomputedSignatures[name] : undefined
  const signature = precomputed === undefined ? undefined : decodeBase64(precomputed)
  return { certificate: issueCertificate(template, key, { key, signature }), key }
}

/** The CA, the time and the machine with which kubeadm issues a certificate. */
export interface IssueOptions {
  readonly ca: KeyPair
  /** The machine's wall clock, in microseconds since 1970. */
  readonly now: number
  /** The machine's name, which makes its keys differ from those of other machines. */
  readonly machine: string
  /** How long the certificate is valid, in microseconds. Undefined for a year. */
  readonly validity?: number | undefined
}

/**
 * Creates a key and a certificate. With an existing certificate as the
 * template, this renews that certificate.
 */
export function issueKeyPair(
  template: RequestTemplate,
  { ca, now, machine, validity = yearMicros }: IssueOptions,
): KeyPair {
  const { subject, usages = [], dnsNames = [], ipAddresses = [] } = template
  const key = deriveKey(`${machine}/${subject.join()}/${now}`)
  const period = { notBefore: now - backdateMicros, notAfter: now + validity }
  const content = { subject, usages, dnsNames, ipAddresses, isCa: false, ...period }
  const certificate: Certificate = issueCertificate(content, key, ca)
  return { certificate, key }
}

/** Creates a kubeconfig with a new client certificate. */
export function issueKubeconfig(
  { user, groups, isLocal }: KubeadmKubeconfig,
  host: CertificateHost,
  options: Omit<IssueOptions, 'machine'>,
): EmbeddedKubeconfig {
  const keyPair = issueKeyPair(clientTemplate(user, groups), { ...options, machine: host.name })
  const server = `https://${isLocal ? host.ip : host.controlPlaneEndpoint}:6443`
  const { clusterName = 'kubernetes' } = host
  return new EmbeddedKubeconfig({
    server,
    clusterName,
    roots: [options.ca.certificate],
    user,
    keyPair,
  })
}
