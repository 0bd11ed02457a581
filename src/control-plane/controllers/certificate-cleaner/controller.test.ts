import { expect, it } from 'vitest'
import type { CertificateSigningRequest } from '../../../api/generated/certificates-v1'
import { formatTime } from '../../../api/machinery/time'
import { minutes } from '../../../sim/time'
import { reasonToDelete } from './controller'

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
