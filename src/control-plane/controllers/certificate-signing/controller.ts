import type { CertificateSigningRequest } from '../../../api/generated/certificates-v1'
import { decodeBase64, encodeBase64 } from '../../../api/machinery/base64'
import { CERTIFICATESIGNINGREQUESTS } from '../../../api/resources'
import { isNotFound } from '../../../client/result'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import type { Task } from '../../../sim/task'
import { minutes, seconds } from '../../../sim/time'
import type { Controller } from '../context'
import { certificateFor } from './certificate'

const workers = 5
const signers: ReadonlySet<string> = new Set([
  'kubernetes.io/kube-apiserver-client',
  'kubernetes.io/kube-apiserver-client-kubelet',
  'kubernetes.io/kubelet-serving',
  'kubernetes.io/legacy-unknown',
])
const lifetimeMaxSeconds = 365 * 86_400
/** A certificate's validity starts this long before it is signed, to allow for clock skew. */
const backdate = minutes(5)

/**
 * Whether the request is approved, names a built-in signer, and has not been signed, denied or
 * marked as failed.
 */
function needsSigning({ spec, status }: CertificateSigningRequest): boolean {
  const has = (type: string) =>
    status?.conditions?.some((condition) => condition.type === type) ?? false
  if (status?.certificate || has('Denied') || has('Failed')) return false
  return has('Approved') && signers.has(spec.signerName)
}

/**
 * Issues certificates for approved CertificateSigningRequests. Upstream's
 * pkg/controller/certificates/signer.
 */
export const certificateSigningController: Controller = {
  name: 'certificatesigningrequest-signing-controller',
  setup: (context) => {
    const { env } = context
    const client = context.client('certificate-controller')
    const requests = context.informer(CERTIFICATESIGNINGREQUESTS).store
    const queue = new WorkQueue(env)
    const changed = (request: CertificateSigningRequest) => {
      if (needsSigning(request)) queue.add(request.metadata.name)
    }
    requests.addHandler({ onAdd: changed, onUpdate: changed })
    function* sync(name: string): Task<SyncResult> {
      const request = requests.get(name)
      if (!request || !needsSigning(request)) return synced
      const { request: encoded, expirationSeconds = lifetimeMaxSeconds } = request.spec
      const now = env.clock.wall()
      const to = now + seconds(Math.min(expirationSeconds, lifetimeMaxSeconds))
      // A random serial number. DER requires it to be positive and to have no leading zero byte.
      const serial = Array.from({ length: 16 }, (_, i) => 1 + env.random.below(i === 0 ? 127 : 255))
      const validity = { from: now - backdate, to }
      const certificate = certificateFor(decodeBase64(encoded), validity, serial)
      if (certificate === undefined) return synced
      env.causes.decide({ saw: 'saw an approved request without a certificate' })
      const status = { ...request.status, certificate: encodeBase64(certificate) }
      const written = yield* client.updateStatus(CERTIFICATESIGNINGREQUESTS, { ...request, status })
      return written.ok || isNotFound(written.error) ? synced : written
    }
    return () => startWorkers(env, queue, workers, sync)
  },
}
