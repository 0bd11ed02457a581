import { expect, it } from 'vitest'
import { DEPLOYMENTS, REPLICASETS } from '../../../api/resources'
import { controllerFixture } from '../../../testing/fixtures/controller-fixture'

it("truncates a long Deployment name so that the ReplicaSet's name is valid", () => {
  const c = controllerFixture()
  const name = 'n'.repeat(250)
  const labels = { app: 'x' }
  const template = { metadata: { labels }, spec: { containers: [{ name: 'c', image: 'a' }] } }
  c.create(DEPLOYMENTS, name, { selector: { matchLabels: labels }, template })
  c.until(() => c.list(REPLICASETS).length > 0)
  expect(c.list(REPLICASETS)[0]?.metadata.name).toMatch(/^n{242,}-\w+$/)
})
