import { describe, expect, it } from 'vitest'
import { CONFIGMAPS, PODS } from '#engine/api/resources'
import type { ApiResponse } from '#engine/client/request'
import { randomStream } from '#engine/sim/random'
import { millis, minutes, seconds } from '#engine/sim/time'
import { scenario } from '../scenario/scenario'

const path = '/api/v1/namespaces/default/configmaps'

describe('a read-only request', () => {
  it.each([1, 2, 3, 4])('A7 EC5 sees every acknowledged write without waiting, seed %i', (seed) => {
    const random = randomStream(seed, 'freshness')
    const c = scenario({ seed, workers: 1 })
    c.boot()
    let waited = 0
    for (let n = 0; n < 60; n++) {
      const master = `master-${random.below(3) + 1}`
      if (n % 20 === 5) c.machine(master).slowLinks('40ms', 50)
      if (n % 20 === 15) c.machine(master).reconnect()
      const name = `note-${n}`
      const body = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } }
      const written = c.sendTo(master, { method: 'POST', path, body })
      if (!written.ok) continue
      const { now } = c
      expect(c.get(CONFIGMAPS, `default/${name}`)?.metadata.name).toBe(name)
      expect(c.list(CONFIGMAPS, 'default').map((map) => map.metadata.name)).toContain(name)
      if (c.now > now) waited++
      c.advance(millis(random.below(300)))
    }
    expect(waited).toBe(0)
  })

  it('P11 watch ends immediately when the load balancer is killed, and after a timeout when it is powered off', () => {
    const watchEndAfter = (fault: 'crash' | 'powerOff'): { status: number; after: number } => {
      const c = scenario({ seed: 8, masters: 1, workers: 1 })
      c.boot()
      let end: ApiResponse | undefined
      const request = { method: 'GET', path: '/api/v1/pods', query: { watch: 'true' } } as const
      const sink = {
        onEvent: () => {},
        onClose: (response: ApiResponse) => {
          end = response
        },
      }
      c.runReadOnly(() => c.cluster.outside.watch(request, sink))
      c.advance(seconds(1))
      const { now } = c
      if (fault === 'crash') c.machine('lb-1').crash('load-balancer')
      else c.machine('lb-1').powerOff()
      c.until('the watch ends', () => end !== undefined, minutes(2))
      return { status: end?.status ?? -1, after: c.now - now }
    }
    expect(watchEndAfter('crash')).toEqual({ status: 0, after: 0 })
    const silent = watchEndAfter('powerOff')
    expect(silent.status).toBe(0)
    expect(silent.after).toBeGreaterThan(seconds(15))
    expect(silent.after).toBeLessThanOrEqual(seconds(46))
  })

  it('P11 gets a response without advancing virtual time', () => {
    const c = scenario({ seed: 9 })
    c.boot()
    const { now } = c
    // Pick a Running pod, because the CoreDNS pods may still be starting.
    const pod = c.list(PODS, 'kube-system').find(({ status }) => status.phase === 'Running')
    expect(pod).toBeDefined()
    expect(c.sendRaw({ method: 'GET', path: '/readyz' }).status).toBe(200)
    const log = `/api/v1/namespaces/kube-system/pods/${pod?.metadata.name}/log`
    expect(c.sendRaw({ method: 'GET', path: log }).status).toBe(200)
    expect(c.now).toBe(now)
  })
})
