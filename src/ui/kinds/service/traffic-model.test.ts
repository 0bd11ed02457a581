import { describe, expect, it } from 'vitest'
import type { Pod, Service } from '#engine/api/generated/core-v1'
import { machine } from '../machine/lab-fixture'
import { type TrafficModelInput, trafficService } from './traffic-model'

function service(name: string, spec: object): Service {
  return {
    metadata: { name, namespace: 'default' },
    spec: { clusterIP: '10.96.0.1', ports: [{ port: 80, targetPort: 8080 }], ...spec },
    status: {},
  }
}

function traffic(changes: Partial<TrafficModelInput>) {
  const base = { service: service('web', { selector: { app: 'web' } }), pods: [] as Pod[] }
  return trafficService({
    ...base,
    endpoints: new Map(),
    machines: [machine('worker-1'), machine('worker-2')],
    ...changes,
  })
}

const endpoint = (pod: string, changes: object = {}) => ({
  pod: `default/${pod}`,
  address: '10.244.1.2',
  node: 'worker-1',
  ready: true,
  serving: true,
  terminating: false,
  ...changes,
})

describe('trafficService', () => {
  it('distinguishes ready, not ready, terminating and unreachable endpoints', () => {
    const web = traffic({
      endpoints: new Map([
        [
          'default/web',
          [
            endpoint('a'),
            endpoint('b', { ready: false }),
            endpoint('c', { ready: false, terminating: true }),
            endpoint('d', { node: 'worker-2' }),
          ],
        ],
      ]),
      machines: [machine('worker-1'), machine('worker-2', { power: 'off' })],
    })
    expect(web.endpoints.map(({ state }) => state)).toEqual([
      'ready',
      'not ready',
      'terminating',
      'unreachable',
    ])
    expect(web.endpoints[3]!.faultText).toBe('worker-2 is off. The API still lists it as ready.')
    expect(web.ports).toEqual(['80 → 8080'])
  })

  it('marks an endpoint unreachable if its node is cut off from all other machines', () => {
    const cut = (to: string) => ({ to, state: 'cut' }) as const
    const web = traffic({
      endpoints: new Map([['default/web', [endpoint('a')]]]),
      machines: [machine('worker-1', { links: [cut('worker-2')] }), machine('worker-2')],
    })
    expect(web.endpoints[0]).toMatchObject({ state: 'unreachable' })
  })

  const labelled = (name: string) => ({
    metadata: { name, namespace: 'default', labels: { app: 'web' } },
    spec: { containers: [] },
    status: {},
  })
  it.each<[name: string, changes: Partial<TrafficModelInput>, says: RegExp]>([
    ['matches no pod', {}, /selector app=web matches no pods/],
    ['no address yet', { pods: [labelled('a')] }, /1 pod matches, none has an IP yet/],
    [
      'not ready',
      {
        pods: [labelled('a'), labelled('b')],
        endpoints: new Map([['default/web', [endpoint('a', { ready: false })]]]),
      },
      /2 pods match, none ready/,
    ],
    ['no selector', { service: service('web', {}) }, /no selector/],
    [
      'ExternalName',
      { service: service('web', { externalName: 'example.com' }) },
      /an alias for example.com/,
    ],
  ])('explains why a Service has no ready endpoints: %s', (_, changes, expected) => {
    expect(traffic(changes).reason).toMatch(expected)
  })
})
