// The admission plugins for CertificateSigningRequests: Kubernetes' plugin/pkg/admission/certificates.

import { decodeBase64 } from '../../../../std/base64'
import { goQuote } from '../../../../std/go-text'
import type { CertificateSigningRequest } from '../../../generated/certificates-v1'
import { semanticEqual } from '../../../machinery/semantic-equal'
import { parseCertificateRequest } from '../../../pki/certificate-request'
import { organizationsOf } from '../../../pki/name'
import { privilegedGroup, resourceAccess } from '../../../rbac/access'
import { CERTIFICATESIGNINGREQUESTS } from '../../../resources'
import { isCreateOf, isResource } from '../attributes'
import { type AdmissionPlugin, allowed, forbid } from '../plugin'

const clientSigner = 'kubernetes.io/kube-apiserver-client'

/** A plugin that requires a permission on the request's signer for an update of a subresource. */
function signerPlugin(
  name: string,
  subresource: string,
  verb: 'approve' | 'sign',
): AdmissionPlugin {
  return {
    name,
    templateReuse: 'rerun',
    handles: (target) =>
      target.operation === 'UPDATE' &&
      target.subresource === subresource &&
      isResource(target, CERTIFICATESIGNINGREQUESTS),
    validate(attributes, context) {
      const { spec, status } = attributes.oldObject as CertificateSigningRequest
      const next = attributes.object as CertificateSigningRequest
      if (verb === 'sign' && semanticEqual(next.status, status)) return allowed
      const { signerName } = spec
      const isAllowed = [signerName, `${signerName.split('/')[0]}/*`].some((signer) => {
        const access = resourceAccess({
          verb,
          group: 'certificates.k8s.io',
          resource: 'signers',
          name: signer,
        })
        return context.authorize(attributes.user, access).allowed
      })
      const reason = `user not permitted to ${verb} requests with signerName ${goQuote(signerName)}`
      return isAllowed ? allowed : forbid(attributes, reason)
    },
  }
}

export const certificateApproval: AdmissionPlugin = signerPlugin(
  'CertificateApproval',
  'approval',
  'approve',
)
export const certificateSigning: AdmissionPlugin = signerPlugin(
  'CertificateSigning',
  'status',
  'sign',
)

/** Rejects a request for a client certificate that would bypass authorization for good. */
export const certificateSubjectRestriction: AdmissionPlugin = {
  name: 'CertificateSubjectRestriction',
  templateReuse: 'rerun',
  handles: (target) => isCreateOf(target, CERTIFICATESIGNINGREQUESTS),
  validate(attributes) {
    const { signerName, request } = (attributes.object as CertificateSigningRequest).spec
    if (signerName !== clientSigner) return allowed
    const parsed = parseCertificateRequest(decodeBase64(request))
    if (typeof parsed === 'string') return forbid(attributes, `failed to parse CSR: ${parsed}`)
    if (!organizationsOf(parsed.subject).includes(privilegedGroup)) return allowed
    return forbid(
      attributes,
      `use of ${clientSigner} signer with ${privilegedGroup} group is not allowed`,
    )
  },
}
