import { expect, it } from 'vitest'
import { controllerFixture } from '../../../../testing/fixtures/controller-fixture'
import { SECRETS } from '../../../api/resources'
import { seconds } from '../../../sim/time'
import { encodeBase64 } from '../../../std/base64'
import { serviceAccountTokenController } from './controller'

it("fills in a token's Secret, and deletes one whose service account doesn't exist", () => {
  const c = controllerFixture([serviceAccountTokenController])
  for (const name of ['default', 'missing']) {
    const annotations = { 'kubernetes.io/service-account.name': name }
    c.createObject(SECRETS, { name, annotations }, { type: 'kubernetes.io/service-account-token' })
  }
  c.advance(seconds(1))
  const data = {
    'ca.crt': encodeBase64('certificate'),
    namespace: encodeBase64('default'),
    token: expect.any(String),
  }
  expect(c.list(SECRETS)).toMatchObject([{ metadata: { name: 'default' }, data }])
})
