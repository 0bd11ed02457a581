// Describes a CertificateSigningRequest: kubectl's `CertificateSigningRequestDescriber`.
import type { CertificateSigningRequest } from '../../../api/generated/certificates-v1'
import { humanDuration } from '../../../api/machinery/time'
import { parseCertificateRequest } from '../../../api/pki/certificate-request'
import { commonNameOf, valuesOf } from '../../../api/pki/name'
import { signingState } from '../../../api/tables/cluster'
import { seconds } from '../../../sim/time'
import { decodeBase64 } from '../../../std/base64'
import type { Description } from './description'
import { formatRfc1123, pairsText } from './values'

const attributeTitles = {
  O: 'Organization',
  OU: 'Organizational Unit',
  C: 'Country',
  L: 'Locality',
  ST: 'Province',
  street: 'StreetAddress',
  postalCode: 'PostalCode',
}

export function addCertificateRequest(to: Description, csr: CertificateSigningRequest): void {
  const { metadata, spec } = csr
  to.line(0, 'Name:', metadata.name)
    .line(0, 'Labels:', pairsText(metadata.labels))
    .line(0, 'Annotations:', pairsText(metadata.annotations))
    .line(0, 'CreationTimestamp:', formatRfc1123(metadata.creationTimestamp))
    .line(0, 'Requesting User:', spec.username)
    .line(0, 'Signer:', spec.signerName)
  if (spec.expirationSeconds)
    to.line(0, 'Requested Duration:', humanDuration(seconds(spec.expirationSeconds)))
  to.line(0, 'Status:', signingState(csr))
  const request = parseCertificateRequest(decodeBase64(spec.request))
  if (typeof request === 'string') return
  const addList = (title: string, values: readonly string[]) => {
    for (const [index, value] of values.entries()) to.line(0, '', index ? '' : `${title}:`, value)
  }
  const { subject, dnsNames, emailAddresses, uris, ipAddresses } = request
  to.line(0, 'Subject:')
    .line(0, '', 'Common Name:', commonNameOf(subject))
    .line(0, '', 'Serial Number:', valuesOf(subject, 'serialNumber').at(-1))
  for (const [type, title] of Object.entries(attributeTitles))
    addList(title, valuesOf(subject, type))
  if ([dnsNames, emailAddresses, uris, ipAddresses].flat().length === 0) return
  to.line(0, 'Subject Alternative Names:')
  addList('DNS Names', dnsNames)
  addList('Email Addresses', emailAddresses)
  addList('URIs', uris)
  addList('IP Addresses', ipAddresses)
}
