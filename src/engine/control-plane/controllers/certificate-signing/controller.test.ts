import { X509Certificate } from 'node:crypto'
import { expect, it } from 'vitest'
import { controllerFixture } from '../../../../testing/fixtures/controller-fixture'
import { CERTIFICATESIGNINGREQUESTS as REQUESTS } from '../../../api/resources'
import { seconds } from '../../../sim/time'
import { decodeBase64, encodeBase64 } from '../../../std/base64'
import { certificateApprovingController } from '../certificate-approving/controller'
import { certificateSigningController } from './controller'

/** A certificate request, created with `openssl req -new -key ec.key -subj "/CN=anna/O=devs"`. */
const pem = `-----BEGIN CERTIFICATE REQUEST-----
MIHaMIGAAgEAMB4xDTALBgNVBAMMBGFubmExDTALBgNVBAoMBGRldnMwWTATBgcq
hkjOPQIBBggqhkjOPQMBBwNCAAR8kD7ye7P87FMY8ch8v4UPbpuhMbc3C2Tup0To
rqmmX3R/pRYthM64YEp+gV0ZKz3gwnTEGatJTe+gt/ZppXwKoAAwCgYIKoZIzj0E
AwIDSQAwRgIhAMLxqADiLiWov9YxXq7wSjGp7dCyrU7GpDt6bjf40bCIAiEA45E2
nIxLXmK6eaOtZvkT0C9ygTy5FRkcSQCl3S2Hx/E=
-----END CERTIFICATE REQUEST-----`

function createRequest(signerName: string) {
  const c = controllerFixture([certificateSigningController, certificateApprovingController])
  const metadata = { name: 'anna' }
  const usages = ['client auth']
  const spec = { request: encodeBase64(pem), signerName, usages, expirationSeconds: 86_400 }
  const created = c.runTask(c.client.create(REQUESTS, { metadata, spec }))
  if (!created.ok) throw new Error(created.error.message)
  const status = { conditions: [{ type: 'Approved', status: 'True', reason: 'Yes' }] }
  const certificate = () => {
    const found = c.runTask(c.client.get(REQUESTS, metadata))
    return found.ok ? found.value.status?.certificate : undefined
  }
  const approve = () =>
    c.runTask(c.client.update(REQUESTS, { ...created.value, status }, 'approval'))
  return { c, certificate, approve, spec: created.value.spec }
}

it('signs an approved request, for the requested lifetime', () => {
  const { c, certificate, approve, spec } = createRequest('kubernetes.io/kube-apiserver-client')
  expect(spec.username).toBe(c.client.identity.user)
  c.advance(seconds(5))
  expect(certificate()).toBeUndefined()
  expect(approve().ok).toBe(true)
  c.until(() => certificate() !== undefined)
  const parsed = new X509Certificate(decodeBase64(certificate() ?? ''))
  expect([parsed.subject, parsed.issuer]).toEqual(['O=devs\nCN=anna', 'CN=kubernetes'])
  expect(parsed.publicKey.asymmetricKeyType).toBe('ec')
  const lifetime = Date.parse(parsed.validTo) - Date.parse(parsed.validFrom)
  expect(lifetime).toBe(86_400 * 1000)
})

it('does not sign a request for a third-party signer', () => {
  const { c, certificate, approve } = createRequest('example.com/mine')
  expect(approve().ok).toBe(true)
  c.advance(seconds(5))
  expect(certificate()).toBeUndefined()
})
