import { expect, it } from 'vitest'
import type { Pod, PodStatus } from '../../api/generated/core-v1'
import type { ApiClient } from '../../client/api-client'
import { Simulation } from '../../sim/simulation'
import { Future, wait } from '../../sim/task'
import { seconds } from '../../sim/time'
import { StatusManager } from './status-manager'

const metadata = { name: 'web', namespace: 'default', uid: 'u', resourceVersion: '1' }
const lost = { ok: false, error: { code: 504, reason: 'Timeout', message: 'no answer' } } as const

const sent = new Future<void>()
sent.resolve(undefined)

it('rereads the pod after the response to a status patch was lost', () => {
  let stored: { readonly [field: string]: unknown } = { phase: 'Running', podIP: '10.0.0.1' }
  const cached = { metadata, status: stored } as unknown as Pod
  let losesResponses = true
  const response = () => ({ ok: true, value: { metadata, status: stored } })
  const client = {
    *get() {
      yield* wait(sent)
      return response()
    },
    *patch(_ref: unknown, _where: unknown, _type: unknown, { status }: { status: object }) {
      yield* wait(sent)
      stored = Object.fromEntries(
        Object.entries({ ...stored, ...status }).filter(([, value]) => value !== null),
      )
      return losesResponses ? lost : response()
    },
  } as unknown as ApiClient
  const sim = new Simulation({ seed: 1, epochMs: 0, latencyMicros: 500 })
  let writer: StatusManager | undefined
  sim
    .addMachine({
      id: 'worker-1',
      ip: '192.168.1.1',
      bootMicros: 1,
      boot: (host) =>
        void host.start('kubelet', (env) => {
          writer = new StatusManager(env, client, () => cached)
          return { start: () => {} }
        }),
    })
    .powerOn()
  const set = (status: PodStatus) => {
    sim.inject('test', () => writer?.set('u', status))
    sim.runUntil(sim.now + seconds(1))
  }
  sim.runUntil(seconds(1))
  set({ phase: 'Running' })
  expect(stored).toEqual({ phase: 'Running' })
  losesResponses = false
  set({ phase: 'Running', podIP: '10.0.0.1' })
  sim.runUntil(sim.now + seconds(5))
  expect(stored).toEqual({ phase: 'Running', podIP: '10.0.0.1' })
})
