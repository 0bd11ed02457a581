import { expect } from 'vitest'
import { seconds } from '../../sim/time'
import type { ExampleChecks } from './example-checks'

export const rbac: ExampleChecks = {
  'rbac-user'(learner) {
    const path = '/apis/apps/v1/namespaces/default/deployments/shop'
    const impersonate = { user: 'jane' }
    const scaled = learner.scenario.sendRaw({
      method: 'PATCH',
      path: `${path}/scale`,
      contentType: 'application/merge-patch+json',
      body: { spec: { replicas: 2 } },
      impersonate,
    })
    expect(scaled.status).toBe(200)
    expect(learner.scenario.sendRaw({ method: 'DELETE', path, impersonate }).status).toBe(403)
    learner.waitForReady('shop', 2)
  },

  async 'rbac-service-account'(learner) {
    const [pod] = learner.waitForReady('lister')
    learner.wait(seconds(10))
    expect(learner.log(pod!)).toMatch(/pods: 200\nsecrets: 403\n$/)
    await learner.editManifest('[pods]', '[pods, secrets]')
    learner.wait(seconds(10))
    expect(learner.log(pod!)).toMatch(/pods: 200\nsecrets: 200\n$/)
  },

  async 'token-audience'(learner) {
    const status = () => {
      learner.wait(seconds(60))
      const [pod] = learner.waitForReady('vault-client')
      return learner.log(pod!).trim().split('\n').at(-1)
    }
    expect(status()).toBe('401')
    await learner.editManifest(/ *audience: vault\n/, '')
    expect(status()).toBe('200')
  },
}
