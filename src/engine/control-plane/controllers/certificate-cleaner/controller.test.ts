import { expect, it } from 'vitest'
import { controllerFixture } from '../../../../testing/fixtures/controller-fixture'
import { requestCertificate } from '../../../../testing/fixtures/controller-workloads'
import type { CertificateSigningRequest } from '../../../api/generated/certificates-v1'
import { formatTime } from '../../../api/machinery/time'
import { CERTIFICATESIGNINGREQUESTS } from '../../../api/resources'
import { minutes } from '../../../sim/time'
import { certificateCleanerController, reasonToDelete } from './controller'

it.each([
  [undefined, '', 24],
  ['Approved', '', 24],
  ['Approved', 'YQ==', 1],
  ['Denied', '', 1],
  ['Failed', '', 1],
])(
  'keeps a request with condition %s and certificate "%s" for %i h',
  (type, certificate, hours) => {
    const conditions = type ? [{ type, status: 'True', lastUpdateTime: formatTime(0) }] : []
    const metadata = { name: 'a', creationTimestamp: formatTime(0) }
    const request = {
      metadata,
      status: { conditions, certificate },
    } as unknown as CertificateSigningRequest
    expect(reasonToDelete(request, minutes(hours * 60 - 1))).toBeUndefined()
    expect(reasonToDelete(request, minutes(hours * 60 + 1))).toBeDefined()
  },
)

it('deletes an old denied request when it starts, and keeps a pending one', () => {
  const c = controllerFixture([certificateCleanerController])
  requestCertificate(c, 'kube-apiserver-client')
  requestCertificate(c, 'kube-apiserver-client-kubelet')
  const [denied, pending] = c.list(CERTIFICATESIGNINGREQUESTS)
  const status = { conditions: [{ type: 'Denied', status: 'True', lastUpdateTime: formatTime(0) }] }
  c.runTask(c.client.update(CERTIFICATESIGNINGREQUESTS, { ...denied!, status }, 'approval'))
  c.restartManager()
  c.advance(minutes(1))
  expect(c.list(CERTIFICATESIGNINGREQUESTS)).toEqual([pending])
})
