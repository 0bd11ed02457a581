import { expect, it } from 'vitest'
import { controllerFixture } from '../../../testing/fixtures/controller-fixture'
import { deployWeb } from '../../../testing/fixtures/controller-workloads'
import type { ResourceRef } from '../../api/object'
import {
  CONFIGMAPS,
  DEPLOYMENTS,
  ENDPOINTS,
  ENDPOINTSLICES,
  NAMESPACES,
  NODES,
  PODS,
  REPLICASETS,
} from '../../api/resources'
import { seconds } from '../../sim/time'

it('writes nothing while the cluster is idle (CM14)', () => {
  const c = controllerFixture('all', 4)
  deployWeb(c, 3)
  c.advance(seconds(30))
  const listAll = (ref: ResourceRef) => {
    const listed = c.runTask(c.client.list(ref, {}))
    return listed.ok ? listed.value.items : expect.fail(listed.error.message)
  }
  const versions = () =>
    [DEPLOYMENTS, REPLICASETS, PODS, NODES, ENDPOINTS, ENDPOINTSLICES, NAMESPACES, CONFIGMAPS]
      .flatMap((ref) => listAll(ref))
      .map(({ metadata }) => metadata.resourceVersion)
  const before = versions()
  c.advance(seconds(120))
  expect(versions()).toEqual(before)
})
