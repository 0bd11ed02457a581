import { expect, it } from 'vitest'
import { controllerFixture } from '../../../../testing/fixtures/controller-fixture'
import { CLUSTERROLES } from '../../../api/resources'
import { clusterRoleAggregationController } from './controller'

it('fills an aggregated ClusterRole with the rules of the roles that it selects', () => {
  const c = controllerFixture([clusterRoleAggregationController])
  const labels = { 'example.com/aggregate': 'true' }
  const rule = (resource: string) => ({ apiGroups: [''], resources: [resource], verbs: ['get'] })
  const create = (name: string, more: object) =>
    c.runTask(c.client.create(CLUSTERROLES, { metadata: { name, labels }, ...more }))
  create('b', { rules: [rule('pods'), rule('services')] })
  create('a', { rules: [rule('nodes'), rule('pods')] })
  const aggregationRule = { clusterRoleSelectors: [{ matchLabels: labels }] }
  create('all', { aggregationRule, rules: [rule('secrets')] })
  const resources = () => {
    const found = c.runTask(c.client.get(CLUSTERROLES, { name: 'all' }))
    return found.ok ? found.value.rules?.flatMap((rule) => rule.resources) : []
  }
  c.until(() => resources()?.length === 3)
  expect(resources()).toEqual(['nodes', 'pods', 'services'])
})
