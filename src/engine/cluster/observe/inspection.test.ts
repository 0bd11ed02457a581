import { describe, expect, it } from 'vitest'
import { type Scenario, scenario } from '../../../testing/scenario/scenario'
import type { Pod } from '../../api/generated/core-v1'
import type { Inspection, PodInspection } from '../../lab/inspections/inspection'
import { minutes, seconds } from '../../sim/time'

function podOf(name: string, container: object): Pod {
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, namespace: 'default' },
    spec: { containers: [{ name: 'main', image: 'busybox:1.37', ...container }] },
  } as unknown as Pod
}

const inspectPod = (c: Scenario, name: string) =>
  c.cluster.inspect({ kind: 'pod', namespace: 'default', name }) as PodInspection | undefined

const main = (c: Scenario, name: string) => inspectPod(c, name)?.containers[0]

describe('inspecting a machine', () => {
  it('shows its processes, its disk and its images', () => {
    const c = scenario({ masters: 1, workers: 1 })
    c.boot()
    c.settle()
    c.machine('worker-1').crash('kubelet')
    c.advance(seconds(11))
    const found = c.cluster.inspect({ kind: 'machine', machine: 'worker-1' })
    expect(found).toMatchObject({ kind: 'machine', machine: 'worker-1' })
    if (found?.kind !== 'machine') return
    const kubelet = found.processes.find(({ name }) => name === 'kubelet')
    expect(kubelet).toMatchObject({ state: 'running', restarts: 1 })
    expect(kubelet?.startedAt).toBeGreaterThan(c.now - seconds(2))
    expect(found.disk.files).toBeGreaterThan(2)
    expect(found.images.map(({ name }) => name)).toContainEqual(expect.stringMatching(/kube-proxy/))
    expect(found.etcd).toBeUndefined()
    expect(c.cluster.inspect({ kind: 'machine', machine: 'worker-7' })).toBeUndefined()
  })

  it("shows etcd's vote and the leader's progress for each follower", () => {
    const c = scenario({ seed: 3 })
    c.boot()
    const leader = c.expectLeader()
    const inspectMachine = (machine: string): Inspection | undefined =>
      c.cluster.inspect({ kind: 'machine', machine })
    const found = inspectMachine(leader)
    if (found?.kind !== 'machine' || !found.etcd) expect.fail('no etcd')
    const { etcd } = found
    expect(etcd).toMatchObject({ role: 'leader', leader, votedFor: leader })
    expect(etcd.voters).toEqual(['master-1', 'master-2', 'master-3'])
    expect(etcd.progress).toHaveLength(2)
    expect(etcd.progress.map(({ state }) => state)).toEqual(['replicate', 'replicate'])
    const follower = etcd.voters.find((name) => name !== leader) as string
    expect(inspectMachine(follower)).toMatchObject({
      etcd: { role: 'follower', leader, progress: [] },
    })
    c.machine(follower).powerOff()
    expect(inspectMachine(follower)).toMatchObject({ processes: [], images: [] })
  })
})

describe('inspecting a pod', () => {
  it("shows a probe's consecutive failures and its threshold", () => {
    const c = scenario({ masters: 1, workers: 1 })
    c.boot()
    const readinessProbe = { exec: { command: ['cat', '/tmp/ok'] }, periodSeconds: 5 }
    c.apply(podOf('unready', { command: ['sleep', '3600'], readinessProbe }))
    c.until('it has failed twice', () => main(c, 'unready')?.probes[0]?.streak === 2)
    const nextAt = main(c, 'unready')?.probes[0]?.nextAt ?? 0
    expect(inspectPod(c, 'unready')).toMatchObject({
      machine: 'worker-1',
      containers: [
        {
          name: 'main',
          probes: [
            {
              type: 'readiness',
              check: 'exec cat /tmp/ok',
              periodMicros: seconds(5),
              streak: 2,
              passing: false,
              threshold: 3,
            },
          ],
        },
      ],
      decision: { node: 'worker-1', feasible: 1 },
    })
    expect(nextAt).toBeGreaterThan(c.now)
    expect(nextAt).toBeLessThanOrEqual(c.now + seconds(5))
    c.until('it has failed three times', () => main(c, 'unready')?.probes[0]?.streak === 3)
    expect(c.now).toBeGreaterThanOrEqual(nextAt)
    expect(c.now).toBeLessThan(nextAt + seconds(1))
  })

  it("keeps a probe's results and the log's last line between a container's runs", () => {
    const c = scenario({ masters: 1, workers: 1 })
    c.boot()
    const command = ['sh', '-c', 'touch /ok; sleep 3; rm /ok; sleep 2; echo bye; exit 1']
    const readinessProbe = { exec: { command: ['cat', '/ok'] }, periodSeconds: 1 }
    c.apply(podOf('brief', { command, readinessProbe }))
    c.until('it backs off', () => main(c, 'brief')?.backOffUntil !== undefined, minutes(2))
    const { probes, lastLine, image, usage } = main(c, 'brief')!
    expect(probes[0]!.history!.successBits.toString(2)).toMatch(/^1+0+1+0+$/)
    expect(probes[0]!.history!.lastFailure).toContain('No such file')
    expect([lastLine, image?.cmd, usage]).toEqual(['bye', ['sh'], undefined])
  })

  it.each<[string, object]>([
    ['a crash', { command: ['sh', '-c', 'exit 1'] }],
    ['a failed image pull', { image: 'registry.invalid/none:1' }],
  ])('shows when the backoff ends after %s', (_, container) => {
    const c = scenario({ masters: 1, workers: 1 })
    c.boot()
    c.apply(podOf('failing', container))
    c.until('it backs off', () => main(c, 'failing')?.backOffUntil !== undefined, minutes(2))
    const until = main(c, 'failing')?.backOffUntil ?? 0
    expect(until).toBeGreaterThan(c.now)
    expect(until).toBeLessThanOrEqual(c.now + seconds(15))
    c.advance(until - c.now - 1)
    expect(main(c, 'failing')?.backOffUntil).toBe(until)
    c.until('it is tried again', () => main(c, 'failing')?.backOffUntil !== until, seconds(2))
  })

  it('shows why no node fits, and returns undefined for an unknown pod', () => {
    const c = scenario({ masters: 1, workers: 2 })
    c.boot()
    c.apply(podOf('huge', { resources: { requests: { cpu: '64' } } }))
    c.until(
      'the scheduler has rejected the pod',
      () => inspectPod(c, 'huge')?.decision !== undefined,
    )
    const found = inspectPod(c, 'huge')
    expect(found).toMatchObject({ containers: [], decision: { nodes: 3, feasible: 0 } })
    expect(found?.machine).toBeUndefined()
    expect(found?.decision?.rejectedBy).toMatchObject({ NodeResourcesFit: 2, TaintToleration: 1 })
    expect(inspectPod(c, 'nobody')).toBeUndefined()
    expect(inspectPod(c, 'hug')).toBeUndefined()
  })
})

it("reads containers' files and nodes' rules without changing the run", () => {
  const [quiet, observed] = [false, true].map((isObserved) => {
    const c = scenario({ masters: 1, workers: 1 })
    c.boot()
    c.apply(podOf('web', { image: 'nginx' }))
    for (let second = 0; second < 20; second++) {
      c.advance(seconds(1))
      if (!isObserved) continue
      expect(main(c, 'web')?.contents?.changes ?? []).toEqual([])
      c.cluster.inspect({ kind: 'service', namespace: 'kube-system', name: 'kube-dns' })
    }
    expect(main(c, 'web')?.contents?.ports).toEqual(['80'])
    return c.sim.traceHash()
  })
  expect(observed).toBe(quiet)
})
