import { expect } from 'vitest'
import { REDISES } from '../../add-ons/operator/redis'
import { isReady } from '../../api/machinery/conditions'
import { CLUSTERROLEBINDINGS, SERVICES, STATEFULSETS } from '../../api/resources'
import { workstationAt } from '../workstation/workstation'
import type { ExampleChecks } from './example-checks'

export const operator: ExampleChecks = {
  async operator(learner) {
    const c = learner.scenario
    const user = workstationAt(c)
    const [primary, replica] = learner.waitForReady('sessions', 2)
    learner.until('the Redis is ready', () => isReady(learner.get(REDISES, 'sessions')))
    expect(user.type('kubectl get redis').stdout).toMatch(/^sessions +2 +2 +sessions-0\.sessions /m)
    learner.outputOf(primary!, 'redis-cli set visits 7')
    expect(learner.outputOf(replica!, 'redis-cli get visits').trim()).toBe('7')
    user.type('kubectl scale redis sessions --replicas=3')
    learner.waitForReady('sessions', 3)

    const uid = () => c.get(STATEFULSETS, 'default/sessions')?.metadata.uid
    const first = uid()
    learner.deleteObject(STATEFULSETS, 'sessions')
    learner.until('the StatefulSet is back', () => uid() !== undefined && uid() !== first)

    c.access.isEnabled = false
    c.delete(CLUSTERROLEBINDINGS, 'redis-operator')
    user.type('kubectl scale redis sessions --replicas=1')
    const log = () => learner.log(learner.pods('redis-operator')[0]!)
    learner.until('the operator is refused', () => log().includes('cannot patch resource'))

    learner.deleteObject(REDISES, 'sessions')
    const isGone = () => uid() === undefined && !c.get(SERVICES, 'default/sessions')
    learner.until('the garbage collector deletes what the Redis owned', isGone)
    await learner.apply()
    learner.waitForReady('sessions', 2)
  },
}
