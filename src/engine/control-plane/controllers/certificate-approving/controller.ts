import type { CertificateSigningRequest } from '../../../api/generated/certificates-v1'
import { parseCertificateRequest } from '../../../api/pki/certificate-request'
import { commonNameOf } from '../../../api/pki/name'
import { validateKubeletClientRequest } from '../../../api/pki/signers'
import { CERTIFICATESIGNINGREQUESTS } from '../../../api/resources'
import { ignoreNotFound } from '../../../client/result'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import type { Task } from '../../../sim/task'
import { minutes } from '../../../sim/time'
import { decodeBase64 } from '../../../std/base64'
import type { Controller } from '../context'

const workers = 5
const retryDelay = minutes(1)
const kubeletSigner = 'kubernetes.io/kube-apiserver-client-kubelet'

const isPending = ({ spec, status }: CertificateSigningRequest): boolean =>
  spec.signerName === kubeletSigner && !status?.certificate && !status?.conditions?.length

/**
 * Returns the subresources on which the requester's `create` permission gets a request approved.
 * Empty unless the request is for a kubelet's client certificate.
 */
function approvingSubresources({ spec }: CertificateSigningRequest): readonly string[] {
  const request = parseCertificateRequest(decodeBase64(spec.request))
  if (typeof request === 'string') return []
  if (validateKubeletClientRequest(request, spec.usages ?? []) !== undefined) return []
  const user = commonNameOf(request.subject)
  return spec.username === user ? ['selfnodeclient', 'nodeclient'] : ['nodeclient']
}

/**
 * Approves the client certificates that kubelets request, if a SubjectAccessReview allows it.
 * Upstream's `sarApprover` in pkg/controller/certificates/approver.
 */
export const certificateApprovingController: Controller = {
  name: 'certificatesigningrequest-approving-controller',
  setup: (context) => {
    const client = context.client('certificate-controller')
    const requests = context.informer(CERTIFICATESIGNINGREQUESTS).store
    const queue = new WorkQueue(context.env)
    const changed = (request: CertificateSigningRequest) => {
      if (isPending(request)) queue.add(request.metadata.name)
    }
    requests.addHandler({ onAdd: changed, onUpdate: changed })
    function* approve(request: CertificateSigningRequest, subresource: string): Task<SyncResult> {
      const certificate = subresource === 'selfnodeclient' ? 'self kubelet' : 'kubelet'
      const condition = {
        type: 'Approved',
        status: 'True',
        reason: 'AutoApproved',
        message: `Auto approving ${certificate} client certificate after SubjectAccessReview.`,
        lastUpdateTime: context.now(),
      }
      context.env.causes.decide({ saw: 'saw a request from a kubelet that may have a certificate' })
      const approved = { ...request, status: { conditions: [condition] } }
      return ignoreNotFound(yield* client.update(CERTIFICATESIGNINGREQUESTS, approved, 'approval'))
    }
    function* sync(name: string): Task<SyncResult> {
      const request = requests.get(name)
      if (!request || !isPending(request)) return synced
      const { username: user, uid, groups, extra } = request.spec
      const subresources = approvingSubresources(request)
      for (const subresource of subresources) {
        const resource = { group: 'certificates.k8s.io', resource: 'certificatesigningrequests' }
        const resourceAttributes = { ...resource, version: '*', verb: 'create', subresource }
        const review = yield* client.request<{ readonly status: { readonly allowed: boolean } }>({
          method: 'POST',
          path: '/apis/authorization.k8s.io/v1/subjectaccessreviews',
          body: { spec: { user, uid, groups, extra, resourceAttributes } },
        })
        if (!review.ok) return review
        if (review.value.status.allowed) return yield* approve(request, subresource)
      }
      // The requester may be granted the permission later.
      if (subresources.length > 0) queue.addAfter(name, retryDelay)
      return synced
    }
    return () => startWorkers(context.env, queue, workers, sync)
  },
}
