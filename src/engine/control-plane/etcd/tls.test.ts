import { expect, it } from 'vitest'
import { clientTemplate, createAuthority, issueKeyPair } from '../../api/pki/kubeadm'
import type { Clock } from '../../sim/process'
import { seconds } from '../../sim/time'
import { TlsListener } from './tls'

it('EC6 an expired certificate opens no new connection, but keeps an open one', () => {
  const ca = createAuthority('etcd-ca', 0)
  const { certificate } = issueKeyPair(clientTemplate('client'), { ca, now: 0, machine: 'a' })
  let now = seconds(1)
  const clock = { wall: () => now, monotonic: () => now } as Clock
  const listener = new TlsListener(clock, { certificate, authorities: [ca.certificate] })
  const connected = { certificate }
  expect(listener.accept(connected, 'a')).toBeUndefined()
  now = certificate.notAfter + seconds(1)
  expect(listener.accept(connected, 'a')).toBeUndefined()
  expect(listener.accept({ certificate }, 'a')?.clientError).toContain('tls: expired certificate')
})
