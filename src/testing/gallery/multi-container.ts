import { expect } from 'vitest'
import { JOBS, PODS } from '../../api/resources'
import { seconds } from '../../sim/time'
import type { ExampleChecks } from './example-checks'

export const multiContainer: ExampleChecks = {
  'shared-files'(learner) {
    learner.waitForEndpoints('clock')
    const time = () => Date.parse(learner.fetchBody('http://clock.default/').trim())
    const first = time()
    expect(new Date(first).getUTCFullYear()).toBe(2026)
    learner.wait(seconds(10))
    expect(time() - first).toBe(10_000)
  },

  'log-sidecar'(learner) {
    learner.waitForReady('talkative')
    learner.wait(seconds(28))
    const orders = [1, 2, 3, 4, 5, 6].map((n) => `order ${n} is paid\n`).join('')
    expect(learner.log('talkative', 'orders')).toBe(orders)
    expect(learner.log('talkative', 'errors')).toBe('order 3 is late\norder 6 is late\n')
    expect(learner.log('talkative', 'shop')).toBe('')
  },

  'wait-for-service'(learner) {
    learner.until('the pod exists', () => learner.pods('patron').length === 1)
    const name = learner.pods('patron')[0]!.metadata.name
    learner.until('MySQL is up', () => {
      const isUp = learner.endpoints('orders').length === 1
      if (!isUp) expect(['Pending', 'Init:0/1']).toContain(learner.row(PODS, name).STATUS)
      return isUp
    })
    expect(learner.log(name, 'wait')).toMatch(/^(nc: .*\nwaiting for MySQL\n){3,8}$/)
    const [server] = learner.waitForReady('patron', 1, seconds(10))
    expect(learner.fetchBody(`http://${server?.status.podIP}/`)).toContain('Welcome to nginx!')
  },

  'job-sidecar'(learner) {
    learner.until('the Job is complete', () => learner.row(JOBS, 'visit').STATUS === 'Complete')
    const [pod] = learner.pods('visit')
    expect(learner.log(pod!, 'visitor')).toContain('Welcome to nginx!')
    const [server] = pod!.status.initContainerStatuses!
    const [visitor] = pod!.status.containerStatuses!
    const finishTimes = [visitor, server].map(
      (status) => status?.state?.terminated?.finishedAt ?? '',
    )
    expect(finishTimes.toSorted()).toEqual(finishTimes)
    expect(learner.log(pod!, 'server')).toContain('"GET / HTTP/1.1" 200 615 "-" "Wget"')
  },
}
