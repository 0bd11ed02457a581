import { expect, it } from 'vitest'
import { controllerFixture } from '../../../../testing/fixtures/controller-fixture'
import { podTemplate, runToFinish } from '../../../../testing/fixtures/controller-workloads'
import { JOBS, PODS } from '../../../api/resources'
import { seconds } from '../../../sim/time'
import { garbageCollector } from '../garbage-collector/controller'
import { setUpJobs } from '../job/controller'
import { ttlAfterFinishedController } from './controller'

it('deletes a Job when ttlSecondsAfterFinished has passed (CM6)', () => {
  const pod = podTemplate('true', { restartPolicy: 'Never' })
  const c = controllerFixture([ttlAfterFinishedController, setUpJobs, garbageCollector])
  runToFinish(c, { ttlSecondsAfterFinished: 20, template: pod })
  c.advance(seconds(5))
  expect(c.list(JOBS)).toHaveLength(1)
  c.advance(seconds(30))
  expect([...c.list(JOBS), ...c.list(PODS)]).toEqual([])
})
