// What each built-in signer requires of a request: `ValidateKubeletClientCSR` and its siblings in
// Kubernetes' pkg/apis/certificates and pkg/controller/certificates/signer.
import type { CertificateRequest } from './certificate-request'
import { commonNameOf, organizationsOf } from './name'

/** Returns the reason why a signer refuses a request, or undefined if it signs it. */
export type SignerRule = (
  request: CertificateRequest,
  usages: readonly string[],
) => string | undefined

const notNodeGroup = 'subject organization is not system:nodes'
const notNodeName = 'subject common name does not begin with system:node:'
const optionalUsages: readonly string[] = ['digital signature', 'key encipherment']

const hasNodeGroup = ({ subject }: CertificateRequest) =>
  organizationsOf(subject).join('\n') === 'system:nodes'
const hasNodeName = ({ subject }: CertificateRequest) =>
  commonNameOf(subject).startsWith('system:node:')

function rejectNames(names: { readonly [kind: string]: readonly string[] }): string | undefined {
  const kind = Object.keys(names).find((key) => names[key]?.length)
  return kind && `${kind} subjectAltNames are not allowed`
}

/** A kubelet's usages are `purpose` and `digital signature`, and optionally `key encipherment`. */
function checkKubeletUsages(usages: readonly string[], purpose: string): string | undefined {
  const all = [...optionalUsages, purpose].sort()
  const hasRequired = usages.includes(purpose) && usages.includes('digital signature')
  if (hasRequired && usages.every((usage) => all.includes(usage))) return undefined
  return `usages did not match [${all.join(' ')}]`
}

const validateClientRequest: SignerRule = (_, usages) => {
  const other = usages.find((usage) => usage !== 'client auth' && !optionalUsages.includes(usage))
  if (other !== undefined) return `invalid usage for client certificate: ${other}`
  if (usages.includes('client auth')) return undefined
  return 'missing required usage for client certificate: client auth'
}

export const validateKubeletClientRequest: SignerRule = (request, usages) => {
  const { dnsNames, emailAddresses, ipAddresses, uris } = request
  if (!hasNodeGroup(request)) return notNodeGroup
  return (
    rejectNames({ DNS: dnsNames, Email: emailAddresses, IP: ipAddresses, URI: uris }) ??
    (hasNodeName(request) ? checkKubeletUsages(usages, 'client auth') : notNodeName)
  )
}

const validateKubeletServingRequest: SignerRule = (request, usages) => {
  const { dnsNames, emailAddresses, ipAddresses, uris } = request
  if (!hasNodeGroup(request)) return notNodeGroup
  if (dnsNames.length + ipAddresses.length === 0) return 'DNS or IP subjectAltName is required'
  return (
    rejectNames({ Email: emailAddresses, URI: uris }) ??
    checkKubeletUsages(usages, 'server auth') ??
    (hasNodeName(request) ? undefined : notNodeName)
  )
}

/** The signers of kube-controller-manager, by `spec.signerName`. */
export const builtInSigners: ReadonlyMap<string, SignerRule> = new Map([
  ['kubernetes.io/kube-apiserver-client', validateClientRequest],
  ['kubernetes.io/kube-apiserver-client-kubelet', validateKubeletClientRequest],
  ['kubernetes.io/kubelet-serving', validateKubeletServingRequest],
])
