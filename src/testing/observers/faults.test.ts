import { describe, expect, it } from 'vitest'
import type { Status } from '#engine/api/generated/meta-v1'
import { ApiClient } from '#engine/client/api-client'
import type { ApiRequest, ApiResponse } from '#engine/client/request'
import { administrator } from '#engine/cluster/outside'
import { type Micros, minutes, seconds } from '#engine/sim/time'
import { type Scenario, scenario } from '../scenario/scenario'

const pods: ApiRequest = { method: 'GET', path: '/api/v1/namespaces/kube-system/pods' }
const cached: ApiRequest = { ...pods, query: { resourceVersion: '0' } }
const health: ApiRequest = { method: 'GET', path: '/readyz' }
const dryRun: ApiRequest = {
  method: 'POST',
  path: '/api/v1/namespaces/default/configmaps',
  query: { dryRun: 'All' },
  body: { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'tried' } },
}

interface TimedResponse {
  response?: ApiResponse
  after?: Micros
}

/**
 * Creates a client with the same identity that sends over the simulated links, as cluster
 * components do.
 */
function clientInside(c: Scenario): ApiClient {
  const options = { server: 'lb-1:6443', identity: administrator, userAgent: 'kubarium' }
  return new ApiClient(c.cluster.outside.env, { ...options, timeout: seconds(70) })
}

/**
 * Sends the same request at the same moment in two ways: as a read-only request from outside the
 * simulation, and over the simulated network.
 */
function sendBothWays(
  c: Scenario,
  request: ApiRequest,
): { mirrored: TimedResponse; inside: TimedResponse } {
  const [mirrored, inside]: TimedResponse[] = [{}, {}]
  const startedAt = c.now
  const { outside } = c.cluster
  const recordIn = (result: TimedResponse) => (response: ApiResponse) => {
    Object.assign(result, { response, after: c.now - startedAt })
  }
  c.inject('test.inside', () => {
    outside.env.spawn(clientInside(c).send(request)).onDone(recordIn(inside as TimedResponse))
  })
  c.runReadOnly(() => outside.send(request).onDone(recordIn(mirrored as TimedResponse)))
  c.until(
    'both requests have a response',
    () => !!mirrored?.response && !!inside?.response,
    minutes(2),
  )
  return { mirrored: mirrored as TimedResponse, inside: inside as TimedResponse }
}

const summaryOf = ({ response }: TimedResponse) => {
  const { message, reason } = (response?.body ?? {}) as Status
  return { status: response?.status, message, reason }
}

describe('a read-only request', () => {
  it.each<[string, ApiRequest, (c: Scenario) => void]>([
    ['the load balancer is killed', pods, (c) => c.machine('lb-1').crash('load-balancer')],
    ['the load balancer is powered off', pods, (c) => c.machine('lb-1').powerOff()],
    ['the load balancer is isolated', pods, (c) => c.machine('lb-1').isolate()],
    [
      'the load balancer receives no packets',
      cached,
      (c) => c.machine('lb-1').isolate('all', 'in'),
    ],
    ['the API server is killed', pods, (c) => c.machine('master-1').crash('kube-apiserver')],
    ['the master is powered off', pods, (c) => c.machine('master-1').powerOff()],
    ['etcd is killed', pods, (c) => c.machine('master-1').crash('etcd')],
    ['etcd is killed', cached, (c) => c.machine('master-1').crash('etcd')],
    ['etcd is killed', health, (c) => c.machine('master-1').crash('etcd')],
    ['etcd is killed', dryRun, (c) => c.machine('master-1').crash('etcd')],
  ])(
    'K21 gets the same response as a client inside the cluster when %s (%o)',
    (_what, request, injectFault) => {
      const c = scenario({ seed: 5, masters: 1, workers: 1 })
      c.boot()
      injectFault(c)
      // An API server caches its etcd health check for one second.
      if (request === health) c.advance(seconds(1))
      const { mirrored, inside } = sendBothWays(c, request)
      expect(summaryOf(mirrored)).toEqual(summaryOf(inside))
      expect(Math.abs((mirrored.after ?? 0) - (inside.after ?? 0))).toBeLessThan(seconds(7))
    },
  )

  it.each([
    ['a consistent list', pods],
    ['a list from the watch cache', cached],
    ['a dry run', dryRun],
  ])(
    'P11 EC5 gets the same response as a client inside the cluster without a quorum: %s',
    (_what, request) => {
      const c = scenario({ seed: 6, workers: 1 })
      c.boot()
      c.machine('master-2').powerOff()
      c.machine('master-3').powerOff()
      c.advance(seconds(1))
      const { mirrored, inside } = sendBothWays(c, request)
      expect(summaryOf(mirrored)).toEqual(summaryOf(inside))
    },
  )
})
