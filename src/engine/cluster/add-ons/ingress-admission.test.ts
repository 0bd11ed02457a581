import { expect, it } from 'vitest'
import { admissionCertificates } from './ingress-admission'

it('has precomputed signatures that equal freshly computed ones', () => {
  // After a change to the certificates, copy the last 256 bytes of each fresh one to `precomputed`.
  expect(admissionCertificates()).toEqual(admissionCertificates({}))
})
