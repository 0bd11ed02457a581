import { expect, it } from 'vitest'
import { controllerFixture } from '../../../../testing/fixtures/controller-fixture'
import { formatTime } from '../../../api/machinery/time'
import { bootstrapTokenType, clusterInfo } from '../../../api/pki/cluster-info'
import { CONFIGMAPS, SECRETS } from '../../../api/resources'
import { seconds } from '../../../sim/time'
import { bootstrapSigner, tokenCleaner } from './controller'

it('signs cluster-info with a token, and removes the signature and the Secret when it expires', () => {
  const c = controllerFixture([bootstrapSigner, tokenCleaner])
  c.createObject(CONFIGMAPS, clusterInfo, { data: { kubeconfig: 'kind: Config' } })
  const stringData = {
    'token-id': 'abcdef',
    'token-secret': '0123456789abcdef',
    'usage-bootstrap-signing': 'true',
    expiration: formatTime(c.wall() + seconds(10)),
  }
  const metadata = { name: 'bootstrap-token-abcdef', namespace: 'kube-system' }
  c.createObject(SECRETS, metadata, { type: bootstrapTokenType, stringData })
  const data = () => c.get(CONFIGMAPS, clusterInfo.name, clusterInfo.namespace).data
  c.advance(seconds(8))
  expect(data()).toHaveProperty('jws-kubeconfig-abcdef')
  c.advance(seconds(3))
  expect(data()).toEqual({ kubeconfig: 'kind: Config' })
  expect(c.list(SECRETS, 'kube-system')).toEqual([])
})
