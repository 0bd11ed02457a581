import { it } from 'vitest'
import { controllerFixture } from '../../../../testing/fixtures/controller-fixture'
import { NODES } from '../../../api/resources'
import { ttlController } from './controller'

const annotation = 'node.alpha.kubernetes.io/ttl'

it('sets the TTL annotation on nodes', () => {
  const c = controllerFixture([ttlController])
  const ttl = () => {
    const node = c.runTask(c.client.get(NODES, { name: 'node-1' }))
    return node.ok && node.value.metadata.annotations?.[annotation]
  }
  c.until(() => ttl() === '0')
})

it('restores the TTL annotation after it is removed', () => {
  const c = controllerFixture([ttlController])
  const node = () => {
    const found = c.runTask(c.client.get(NODES, { name: 'node-1' }))
    return found.ok ? found.value.metadata : undefined
  }
  const isAnnotated = () => node()?.annotations?.[annotation] === '0'
  c.until(isAnnotated)
  const body = { metadata: { annotations: { [annotation]: null } } }
  c.runTask(c.client.patch(NODES, { name: 'node-1' }, 'merge', body))
  c.until(isAnnotated)
})
