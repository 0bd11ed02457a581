import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { describe, expect, it } from 'vitest'
import { writeOf } from '#engine/client/causes'
import { CauseRecord, type CauseStep, stepsMax } from '#engine/sim/causes'
import { seconds } from '#engine/sim/time'
import { type Scenario, scenario } from '../scenario/scenario'

function type(c: Scenario, line: string): void {
  c.inject('test', () => c.cluster.type({ session: 'test', line }))
  c.advance(seconds(10))
}

function withWeb(options = {}): Scenario {
  const c = scenario({}, options)
  c.boot()
  c.settle()
  type(c, 'kubectl create deployment web --image=nginx:1.27; kubectl expose deploy web --port=80')
  return c
}

function latest({ sim: { causes } }: Scenario, matches: (step: CauseStep) => boolean): CauseStep {
  for (let id = causes.lastId; id >= causes.firstId; id--) {
    if (matches(causes.step(id) as CauseStep)) return causes.step(id) as CauseStep
  }
  throw new Error('no step matches')
}

/** Returns the decisive causes of the latest step with this verb, from the first cause on. */
function chainTo(c: Scenario, verb: string, kind?: string): string[] {
  const chain: string[] = []
  let step: CauseStep | undefined = latest(
    c,
    (s) => s.verb === verb && (!kind || s.object?.kind === kind),
  )
  for (; step; step = c.sim.causes.step(step.because[0] ?? 0)) {
    chain.unshift(`${step.actor} ${step.verb} ${step.object?.kind ?? ''}`.trim())
  }
  return chain
}

describe('the cause record of a cluster', () => {
  it("C23 leads from a typed line to kube-proxy's rules", () => {
    const c = withWeb()
    expect(chainTo(c, 'syncRules')).toEqual([
      'user typeLine',
      'user create Deployment',
      'deployment-controller create ReplicaSet',
      'replicaset-controller create Pod',
      'kube-scheduler bind Pod',
      'kubelet pull Pod',
      'kubelet start Pod',
      'kubelet patch Pod',
      'endpointslice-controller update EndpointSlice',
      'kube-proxy syncRules Service',
    ])
    const { commit } = writeOf(latest(c, ({ verb }) => verb === 'bind')) ?? {}
    expect(commit).toMatchObject({ leader: c.etcdLeader, memberCount: 3 })
    expect(commit?.confirmedBy).toHaveLength(2)
  })

  it('leads from a fault to the restart, the election or the lease that follows', () => {
    const c = withWeb()
    const pod = latest(c, ({ verb }) => verb === 'bind').object?.name ?? ''
    c.perform({ type: 'crashContainer', pod })
    c.advance(seconds(5))
    expect(chainTo(c, 'start')).toEqual([
      'user crashContainer Pod',
      'containerd exit Pod',
      'kubelet start Pod',
    ])
    const holder = c.leaseHolder('kube-scheduler') ?? ''
    c.perform({ type: 'crashProcess', machine: holder, process: 'kube-scheduler' })
    c.advance(seconds(25))
    expect(chainTo(c, 'update', 'Lease')).toEqual([
      'user crashProcess Node',
      'kube-scheduler processExit',
      'kube-scheduler timeout Lease',
      'kube-scheduler update Lease',
    ])
    c.perform({ type: 'powerOff', machine: c.expectLeader() })
    c.advance(seconds(5))
    expect(chainTo(c, 'elect')).toEqual(['user powerOff Node', 'etcd timeout', 'etcd elect'])
  })

  it('records a write once, although a restarted member applies it again', () => {
    const c = withWeb()
    const created = latest(c, ({ verb, object }) => verb === 'create' && object?.kind === 'Service')
    c.perform({ type: 'restart', machine: c.expectLeader() })
    c.advance(seconds(30))
    expect(latest(c, ({ verb, object }) => verb === 'create' && object?.kind === 'Service')).toBe(
      created,
    )
  })

  it('K26 stays within its bound when it overflows, and the run stays the same', () => {
    const [full, small] = [withWeb(), withWeb({ stepsMax: 20 })].map((c) => {
      type(c, 'kubectl scale deployment web --replicas=10; kubectl delete pods --all')
      return c.sim
    })
    expect(small?.traceHash()).toBe(full?.traceHash())
    const { firstId = 0, lastId = 0, keyCount } = small?.causes ?? {}
    expect(lastId).toBeGreaterThan(400)
    expect(lastId - firstId + 1).toBe(20)
    expect(keyCount).toBeLessThanOrEqual(60)
  })

  it('K26 uses no more memory after it has overflowed several times', () => {
    setFlagsFromString('--expose-gc')
    const collectGarbage = runInNewContext('gc') as () => void
    const record = new CauseRecord(() => 0)
    const heapAfter = (steps: number) => {
      for (let count = 0; count < steps; count++) {
        const action = { actor: 'user', verb: 'create', machine: '', detail: new Array(50).fill(0) }
        record.enter(action, [record.lastId, `uid-${record.lastId}`])
      }
      collectGarbage()
      return process.memoryUsage().heapUsed
    }
    const empty = heapAfter(0)
    const overflowed = heapAfter(2 * stepsMax)
    expect(heapAfter(4 * stepsMax) - overflowed).toBeLessThan((overflowed - empty) / 4)
  })
})
