import type { CertificateSigningRequest } from '../../../api/generated/certificates-v1'
import { bytesToBigInt } from '../../../api/pki/asn1'
import type { KeyPair } from '../../../api/pki/certificate'
import { builtInSigners } from '../../../api/pki/signers'
import { CERTIFICATESIGNINGREQUESTS } from '../../../api/resources'
import { ignoreNotFound } from '../../../client/result'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import type { Task } from '../../../sim/task'
import { encodeBase64 } from '../../../std/base64'
import type { Controller, ControllerContext } from '../context'
import { signRequest } from './sign'

const workers = 5
const serialBytes = 16

/**
 * Whether the request is approved, names a built-in signer, and has not been signed, denied or
 * marked as failed.
 */
function needsSigning({ spec, status }: CertificateSigningRequest): boolean {
  const has = (type: string) =>
    status?.conditions?.some((condition) => condition.type === type) ?? false
  if (status?.certificate || has('Denied') || has('Failed')) return false
  return has('Approved') && builtInSigners.has(spec.signerName)
}

/**
 * Issues certificates for approved CertificateSigningRequests. Upstream's
 * pkg/controller/certificates/signer.
 */
export const certificateSigningController: Controller = {
  name: 'certificatesigningrequest-signing-controller',
  setup: (context) => {
    const { signingCa } = context.settings
    return signingCa ? wireSigner(context, signingCa) : () => {}
  },
}

function wireSigner(context: ControllerContext, ca: KeyPair): () => void {
  const { env, settings } = context
  const client = context.client('certificate-controller')
  const requests = context.informer(CERTIFICATESIGNINGREQUESTS).store
  const queue = new WorkQueue(env)
  const changed = (request: CertificateSigningRequest) => {
    if (needsSigning(request)) queue.add(request.metadata.name)
  }
  requests.addHandler({ onAdd: changed, onUpdate: changed })
  function* sync(name: string): Task<SyncResult> {
    const request = requests.get(name)
    const now = context.wall()
    if (!request || !needsSigning(request) || now >= ca.certificate.notAfter) return synced
    const random = Array.from({ length: serialBytes }, () => env.random.below(256))
    const serial = bytesToBigInt(String.fromCharCode(...random))
    const result = signRequest(request.spec, {
      ca,
      now,
      serial,
      duration: settings.signingDuration,
    })
    const isRefused = typeof result === 'string'
    env.causes.decide({
      saw: `saw an approved request ${isRefused ? "that breaks its signer's rules" : 'without a certificate'}`,
    })
    const failed = { type: 'Failed', status: 'True', reason: 'SignerValidationFailure' }
    const change = isRefused
      ? {
          conditions: [
            ...(request.status?.conditions ?? []),
            { ...failed, message: result, lastUpdateTime: context.now() },
          ],
        }
      : { certificate: encodeBase64(result.pem) }
    const status = { ...request.status, ...change }
    const written = yield* client.updateStatus(CERTIFICATESIGNINGREQUESTS, { ...request, status })
    return ignoreNotFound(written)
  }
  return () => startWorkers(env, queue, workers, sync)
}
