import type { CertificateSigningRequest } from '../../../api/generated/certificates-v1'
import { parseTime } from '../../../api/machinery/time'
import { parseCertificate } from '../../../api/pki/certificate'
import { CERTIFICATESIGNINGREQUESTS } from '../../../api/resources'
import { type Task, wait } from '../../../sim/task'
import { type Micros, minutes } from '../../../sim/time'
import { decodeBase64 } from '../../../std/base64'
import type { Controller } from '../context'

const pollInterval: Micros = minutes(60)
const finishedRetention: Micros = minutes(60)
const pendingRetention: Micros = minutes(24 * 60)

/** Returns why a request is deleted, or undefined if it is kept. */
export function reasonToDelete(
  { metadata, status }: CertificateSigningRequest,
  now: Micros,
): string | undefined {
  const { conditions = [], certificate } = status ?? {}
  const isOlder = (time: string | null | undefined, age: Micros) =>
    (parseTime(time ?? '') ?? now) < now - age
  if (conditions.length === 0) {
    return isOlder(metadata.creationTimestamp, pendingRetention)
      ? 'was pending for a day'
      : undefined
  }
  for (const { type, lastUpdateTime } of conditions) {
    const isFinished =
      type === 'Denied' || type === 'Failed' || (type === 'Approved' && certificate)
    if (isFinished && isOlder(lastUpdateTime, finishedRetention)) return 'finished over an hour ago'
    if (type === 'Approved' && isOlder(lastUpdateTime, pendingRetention))
      return 'was not signed for a day'
  }
  const notAfter = parseCertificate(decodeBase64(certificate ?? ''))?.notAfter ?? now
  return notAfter < now ? 'has an expired certificate' : undefined
}

/** Deletes old CertificateSigningRequests once an hour. Upstream's `CSRCleanerController`. */
export const certificateCleanerController: Controller = {
  name: 'certificatesigningrequest-cleaner-controller',
  setup: (context) => {
    const { env } = context
    const client = context.client('certificate-controller')
    const requests = context.informer(CERTIFICATESIGNINGREQUESTS).store
    function* run(): Task<void> {
      for (;;) {
        for (const request of [...requests.values()]) {
          const reason = reasonToDelete(request, context.wall())
          if (reason === undefined) continue
          env.causes.decide({ saw: `saw a request that ${reason}` })
          yield* client.delete(CERTIFICATESIGNINGREQUESTS, { name: request.metadata.name })
        }
        yield* wait(env.clock.sleep(pollInterval, 'csrcleaner.poll'))
      }
    }
    return () => void env.spawn(run())
  },
}
