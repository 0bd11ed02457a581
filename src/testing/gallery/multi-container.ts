import { expect } from 'vitest'
import { JOBS, PODS } from '../../api/resources'
import { seconds } from '../../sim/time'
import type { Promises } from './promise'

export const multiContainer: Promises = {
  'shared-files'(me) {
    me.served('clock')
    const time = () => Date.parse(me.page('http://clock.default/').trim())
    const first = time()
    expect(new Date(first).getUTCFullYear()).toBe(2026)
    me.wait(seconds(10))
    expect(time() - first).toBe(10_000)
  },

  'log-sidecar'(me) {
    me.ready('talkative')
    me.wait(seconds(28))
    const orders = [1, 2, 3, 4, 5, 6].map((n) => `order ${n} is paid\n`).join('')
    expect(me.log('talkative', 'orders')).toBe(orders)
    expect(me.log('talkative', 'errors')).toBe('order 3 is late\norder 6 is late\n')
    expect(me.log('talkative', 'shop')).toBe('')
  },

  'wait-for-service'(me) {
    me.until('the pod exists', () => me.pods('patron').length === 1)
    const name = me.pods('patron')[0]!.metadata.name
    me.until('MySQL is up', () => {
      const isUp = me.endpoints('orders').length === 1
      if (!isUp) expect(['Pending', 'Init:0/1']).toContain(me.row(PODS, name).STATUS)
      return isUp
    })
    expect(me.log(name, 'wait')).toMatch(/^(nc: .*\nwaiting for MySQL\n){3,8}$/)
    const [server] = me.ready('patron', 1, seconds(10))
    expect(me.page(`http://${server?.status.podIP}/`)).toContain('Welcome to nginx!')
  },

  'job-sidecar'(me) {
    me.until('the Job is complete', () => me.row(JOBS, 'visit').STATUS === 'Complete')
    const [pod] = me.pods('visit')
    expect(me.log(pod!, 'visitor')).toContain('Welcome to nginx!')
    const [server] = pod!.status.initContainerStatuses!
    const [visitor] = pod!.status.containerStatuses!
    const ends = [visitor, server].map((one) => one?.state?.terminated?.finishedAt ?? '')
    expect(ends.toSorted()).toEqual(ends)
    expect(me.log(pod!, 'server')).toContain('"GET / HTTP/1.1" 200 615 "-" "Wget"')
  },
}
