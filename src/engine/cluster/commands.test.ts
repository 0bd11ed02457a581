import { describe, expect, it } from 'vitest'
import { createCluster } from '../../testing/fixtures/create-cluster'
import type { Pod } from '../api/generated/core-v1'
import type { LabCommand, TrafficResponse } from '../lab/commands/commands'
import { type ClusterSpec, defaultSpec } from '../lab/spec/spec'
import { seconds } from '../sim/time'

/** Creates a cluster, with helpers to apply a lab command and to read a machine's state. */
function lab(changes: Partial<ClusterSpec> = {}) {
  const cluster = createCluster({ ...defaultSpec, ...changes })
  const perform = (command: LabCommand): string | undefined => {
    let error: string | undefined
    cluster.sim.inject('test', () => {
      error = cluster.perform(command)
    })
    return error
  }
  const machine = (name: string) => cluster.physicalState().machines.find(({ id }) => id === name)
  return { cluster, perform, machine }
}

const rejected: readonly [LabCommand, RegExp][] = [
  [{ type: 'powerOff', machine: 'outside' }, /your own requests/],
  [{ type: 'powerOff', machine: '198.51.100.7' }, /your own requests/],
  [{ type: 'crashProcess', machine: 'outside', process: 'outside' }, /your own requests/],
  [{ type: 'restart', machine: 'outside' }, /your own requests/],
  [{ type: 'removeWorker', machine: 'master-1' }, /"master-1" is not a worker: only workers/],
  [{ type: 'removeWorker', machine: 'lb-1' }, /"lb-1" is not a worker/],
  [{ type: 'removeWorker', machine: 'worker-9' }, /no machine "worker-9"/],
  [{ type: 'cutLink', from: 'lb-1', to: 'lb-1' }, /no wire from "lb-1" to itself/],
  [{ type: 'powerOff', machine: 'master-9' }, /no machine "master-9"; there are outside, lb-1/],
  [{ type: 'crashProcess', machine: 'lb-1', process: 'nginx' }, /runs no process "nginx"/],
  [{ type: 'crashContainer', pod: 'nobody' }, /no running container of pod "default\/nobody"/],
]

describe('a lab command', () => {
  it.each(rejected)('%j is rejected with a reason', (command, reason) => {
    const { cluster, perform } = lab()
    expect(perform(command)).toMatch(reason)
    expect(cluster.outside).toBeDefined()
  })

  it('addWorker creates a machine with the requested size and zone', () => {
    const { perform, machine } = lab()
    expect(perform({ type: 'addWorker', cpu: '16', zone: 'z' })).toBeUndefined()
    expect(machine('worker-4')).toMatchObject({
      power: 'booting',
      zone: 'z',
      cpu: '16',
      memory: defaultSpec.workerMemory,
    })
  })

  it('removeWorker removes the machine and its links, and its name is never reused', () => {
    const { cluster, perform, machine } = lab()
    perform({ type: 'isolate', machine: 'worker-3' })
    expect(machine('worker-2')?.links).toHaveLength(1)
    expect(perform({ type: 'removeWorker', machine: 'worker-3' })).toBeUndefined()
    expect(machine('worker-3')).toBeUndefined()
    expect(machine('worker-2')?.links).toEqual([])
    expect(perform({ type: 'powerOn', machine: 'worker-3' })).toMatch(/no machine "worker-3"/)
    perform({ type: 'addWorker' })
    expect(machine('worker-4')).toMatchObject({ power: 'booting', ip: '192.168.1.4' })
    cluster.sim.runUntil(seconds(20))
    expect(machine('worker-4')?.power).toBe('on')
  })

  it('removeWorker can remove every worker', () => {
    const { cluster, perform } = lab({ workers: 2 })
    for (const machine of ['worker-1', 'worker-2']) perform({ type: 'removeWorker', machine })
    cluster.sim.runUntil(seconds(20))
    expect(cluster.ready()).toBe(true)
  })

  it("removeWorker removes the route to the worker's pods", () => {
    const { cluster, perform } = lab({ workers: 2 })
    const { sim } = cluster
    const runningDnsPod = () =>
      (cluster.objects() as readonly Pod[]).find(
        ({ kind, metadata, status }) =>
          kind === 'Pod' && metadata.name.startsWith('coredns') && status?.phase === 'Running',
      )
    while (!runningDnsPod()) sim.runUntil(sim.now + seconds(1))
    const { spec, status } = runningDnsPod() as Pod
    const requestHealth = () => {
      let response: TrafficResponse | undefined
      sim.inject('test', () => {
        const sent = cluster.request('master-1', `http://${status?.podIP}:8080/health`)
        if (typeof sent === 'string') throw new Error(sent)
        sent.onDone((value) => {
          response = value
        })
      })
      sim.runUntil(sim.now + seconds(1))
      return response
    }
    expect(requestHealth()?.status).toBe(200)
    perform({ type: 'removeWorker', machine: spec.nodeName as string })
    expect(requestHealth()?.error).toBe('No route to host')
  })

  it('restart keeps the disk and loses what is in memory', () => {
    const { cluster, perform, machine } = lab()
    cluster.sim.runUntil(seconds(20))
    expect(perform({ type: 'restart', machine: 'worker-1' })).toBeUndefined()
    expect(machine('worker-1')).toMatchObject({ power: 'booting', processes: [] })
    expect(cluster.machine('worker-1')?.disk.list('containerd/pod-cidr')).toHaveLength(1)
  })

  const all = (names: readonly string[], state: object) => names.map((to) => ({ to, ...state }))
  const others = ['outside', 'lb-1', 'master-2', 'worker-1']

  it.each<[string, LabCommand[], object[], object[]]>([
    [
      'isolate',
      [{ type: 'isolate', machine: 'master-1' }],
      all(others, { state: 'cut' }),
      [{ to: 'master-1', state: 'cut' }],
    ],
    [
      'isolate in',
      [{ type: 'isolate', machine: 'master-1', direction: 'in' }],
      [],
      [{ to: 'master-1', state: 'cut' }],
    ],
    [
      'isolate out from peers',
      [{ type: 'isolate', machine: 'master-1', from: 'peers', direction: 'out' }],
      [{ to: 'master-2', state: 'cut' }],
      [],
    ],
    [
      'slowLinks',
      [{ type: 'slowLinks', machine: 'master-1', latency: '200ms', lossPermille: 5 }],
      all(others, { state: 'slow', extraLatencyMicros: 200_000, lossPermille: 5 }),
      [{ to: 'master-1', state: 'slow', extraLatencyMicros: 200_000, lossPermille: 5 }],
    ],
    [
      'a slow link that is cut',
      [
        { type: 'slowLinks', machine: 'master-2', latency: '1s' },
        { type: 'cutLink', from: 'master-1', to: 'master-2' },
      ],
      [{ to: 'master-2', state: 'cut', extraLatencyMicros: 1_000_000 }],
      all(['outside', 'lb-1', 'master-1', 'worker-1'], {
        state: 'slow',
        extraLatencyMicros: 1_000_000,
      }),
    ],
    [
      'a link that is no longer slow but still cut',
      [
        { type: 'cutLink', from: 'master-1', to: 'master-2' },
        { type: 'slowLinks', machine: 'master-1', latency: '1s' },
        { type: 'slowLinks', machine: 'master-1', latency: '0' },
      ],
      [{ to: 'master-2', state: 'cut' }],
      [],
    ],
    [
      'reconnect',
      [
        { type: 'slowLinks', machine: 'master-1', latency: '1s' },
        { type: 'isolate', machine: 'master-1' },
        { type: 'reconnect', machine: 'master-1' },
      ],
      [],
      [],
    ],
  ])('%s shows in the state of the links', (_, commands, ofFirst, ofSecond) => {
    const { perform, machine } = lab({ masters: 2, workers: 1 })
    for (const command of commands) expect(perform(command)).toBeUndefined()
    expect(machine('master-1')?.links).toEqual(ofFirst)
    expect(machine('master-2')?.links).toEqual(ofSecond)
  })

  it('isolating a single master from its peers is an error', () => {
    const { perform } = lab({ masters: 1 })
    expect(perform({ type: 'isolate', machine: 'master-1', from: 'peers' })).toMatch(/no peers/)
  })
})
