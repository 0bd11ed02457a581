import { expect, it } from 'vitest'
import { controllerFixture } from '../../../../testing/fixtures/controller-fixture'
import { podTemplate } from '../../../../testing/fixtures/controller-workloads'
import { PERSISTENTVOLUMECLAIMS, PODS } from '../../../api/resources'
import { seconds } from '../../../sim/time'
import { setUpEphemeralVolumes } from './controller'

it("creates a claim that the pod owns, and doesn't adopt another", () => {
  const c = controllerFixture([setUpEphemeralVolumes])
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }
  const volumes = [{ name: 'v', ephemeral: { volumeClaimTemplate: { spec } } }]
  c.create(PERSISTENTVOLUMECLAIMS, 'b-v', spec)
  for (const name of ['a', 'b']) c.create(PODS, name, podTemplate('sleep', { volumes }).spec)
  c.advance(seconds(1))
  const owners = c.list(PERSISTENTVOLUMECLAIMS).map(({ metadata }) => metadata.ownerReferences)
  expect(owners).toMatchObject([[{ kind: 'Pod', name: 'a' }], undefined])
  expect(c.events('b')[0]).toMatch(/^Warning FailedBinding .*pod is not owner/)
})
