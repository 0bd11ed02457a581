import { expect, it } from 'vitest'
import { controllerFixture } from '../../../../testing/fixtures/controller-fixture'
import { requestCertificate } from '../../../../testing/fixtures/controller-workloads'
import { CERTIFICATESIGNINGREQUESTS } from '../../../api/resources'
import { seconds } from '../../../sim/time'
import { certificateApprovingController } from './controller'

it("approves a request only for the signer of kubelets' client certificates", () => {
  const c = controllerFixture([certificateApprovingController])
  requestCertificate(c, 'kube-apiserver-client')
  requestCertificate(c, 'kube-apiserver-client-kubelet')
  c.advance(seconds(1))
  const conditions = c.list(CERTIFICATESIGNINGREQUESTS).map(({ status }) => status?.conditions)
  expect(conditions).toMatchObject([undefined, [{ type: 'Approved', reason: 'AutoApproved' }]])
})
