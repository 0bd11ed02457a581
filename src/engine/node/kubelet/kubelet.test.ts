import { describe, expect, it } from 'vitest'
import {
  cluster,
  events,
  eventsOf,
  get,
  nodeName,
  pod,
  run,
  shell,
  startKubelet,
  state,
} from '../../../testing/fixtures/node-fixture'
import type { Node } from '../../api/generated/core-v1'
import { isReady } from '../../api/machinery/conditions'
import { NODES, PODS, RUNTIMECLASSES } from '../../api/resources'
import { minutes, seconds } from '../../sim/time'
import { PodNetwork } from '../network/pod-network'
import { containerd } from '../runtime/containerd'
import { userland } from '../runtime/userland'

describe('a kubelet', () => {
  it('marks a container ready on the first probe, without waiting a period', () => {
    const { api } = cluster()
    // An HTTP probe would race with the server's start, as it does on a real node.
    const readinessProbe = { exec: { command: ['true'] }, periodSeconds: 60 }
    run(api, 'web', { containers: [{ name: 'c', image: 'nginx:1.27', readinessProbe }] })
    api.until(() => isReady(pod(api, 'web')), seconds(4))
  })

  it('probes an unready container again on every sync of its pod', () => {
    const { api } = cluster()
    const readinessProbe = { exec: { command: ['cat', '/tmp/ok'] }, periodSeconds: 60 }
    const slow = shell('sleep 3; touch /tmp/ok; sleep 3600', { readinessProbe })
    const brief = { name: 'other', image: 'busybox:1.36', command: ['sleep', '5'] }
    run(api, 'pair', { containers: [...slow.containers, brief] })
    api.until(() => state(api, 'pair')?.ready === true, seconds(12))
  })

  it("runs and deletes a pod with the real kubelet's conditions and events", () => {
    const { api } = cluster()
    run(api, 'web', { containers: [{ name: 'c', image: 'nginx:1.27' }] })
    api.until(() => isReady(pod(api, 'web')))
    const status = pod(api, 'web')?.status
    expect(status).toMatchObject({ phase: 'Running', podIP: '10.244.1.2', hostIP: '10.0.2.1' })
    expect(status?.conditions?.map((c) => [c.type, c.status, c.reason])).toEqual([
      ['PodReadyToStartContainers', 'True', undefined],
      ['Initialized', 'True', undefined],
      ['Ready', 'True', undefined],
      ['ContainersReady', 'True', undefined],
      ['PodScheduled', 'True', undefined],
    ])
    // nginx handles the stop signal only once its entrypoint script has finished.
    api.advance(seconds(1))
    api.runTask(api.client.delete(PODS, { namespace: 'default', name: 'web' }))
    api.until(() => pod(api, 'web') === undefined, seconds(5))
    api.advance(seconds(1))
    expect(events(api, 'web')).toEqual([
      'Pulling: Pulling image "nginx:1.27"',
      expect.stringMatching(
        /^Pulled: Successfully pulled image "nginx:1.27" in \d+ms \(\d+ms including waiting\)\. Image size: \d+ bytes\.$/,
      ),
      'Created: Container created',
      'Started: Container started',
      'Killing: Stopping container c',
    ])
  })

  it("leaves a readiness gate's condition to its writer, and derives Ready from it", () => {
    const { api } = cluster()
    const type = 'example.com/switch'
    const containers = [{ name: 'c', image: 'nginx:1.27' }]
    run(api, 'web', { containers, readinessGates: [{ conditionType: type }] })
    api.until(() => pod(api, 'web')?.status?.phase === 'Running')
    const where = { namespace: 'default', name: 'web', subresource: 'status' }
    const observed = ['True', 'False', 'True'].map((status) => {
      const body = { status: { conditions: [{ type, status }] } }
      api.runTask(api.client.patch(PODS, where, 'strategic-merge', body))
      api.advance(seconds(2))
      const reported = pod(api, 'web')?.status?.conditions ?? []
      return [type, 'Ready'].map(
        (item) => reported.find((condition) => condition.type === item)?.status,
      )
    })
    expect(observed).toEqual([
      ['True', 'True'],
      ['False', 'False'],
      ['True', 'True'],
    ])
  })

  it('restarts a crashing container with exponential back-off', () => {
    const { api } = cluster()
    run(api, 'bad', shell('echo going; sleep 5; exit 3'))
    api.until(() => state(api, 'bad')?.state?.waiting?.reason === 'CrashLoopBackOff')
    const uid = pod(api, 'bad')?.metadata.uid
    expect(state(api, 'bad')).toMatchObject({
      restartCount: 1,
      state: {
        waiting: {
          message: `back-off 10s restarting failed container=c pod=bad_default(${uid})`,
        },
      },
      lastState: { terminated: { exitCode: 3, reason: 'Error' } },
    })
    expect(pod(api, 'bad')?.status?.phase).toBe('Running')
    expect(events(api, 'bad')).toContain(
      `BackOff: Back-off restarting failed container c in pod bad_default(${uid})`,
    )
    // The exit's reason stays until the next sync, which is at the end of the back-off.
    api.advance(seconds(17))
    expect(state(api, 'bad')).toMatchObject({
      restartCount: 2,
      state: { terminated: { reason: 'Error' } },
    })
    api.until(() => state(api, 'bad')?.state?.waiting !== undefined)
    expect(state(api, 'bad')?.state?.waiting?.message).toContain('back-off 20s')
  })

  it('records a BackOff event on each sync for as long as the back-off lasts', () => {
    const { api } = cluster()
    run(api, 'bad', shell('exit 1'))
    run(api, 'typo', { containers: [{ name: 'c', image: 'nginx:1.161' }] })
    const backOffEvents = () => {
      const now = api.sim.epochMs + api.sim.now / 1000
      return eventsOf(api, 'BackOff').map((event) => ({
        name: event.involvedObject.name,
        count: event.count ?? 0,
        age: (now - Date.parse(event.lastTimestamp ?? '')) / 1000,
      }))
    }
    api.advance(minutes(5))
    const early = backOffEvents()
    expect(early.map(({ name }) => name).sort()).toEqual(['bad', 'typo'])
    api.advance(minutes(40))
    for (const { name, count, age } of backOffEvents()) {
      expect(count).toBeGreaterThan((early.find((e) => e.name === name)?.count ?? 0) + 8)
      expect(age).toBeLessThan(7 * 60)
    }
  })

  it('completes or restarts a pod according to its restart policy', () => {
    const { api } = cluster()
    run(api, 'good', { restartPolicy: 'Never', ...shell('sleep 2') })
    run(api, 'bad', { restartPolicy: 'Never', ...shell('exit 4') })
    run(api, 'again', { restartPolicy: 'OnFailure', ...shell('test $HOSTNAME = x') })
    api.advance(seconds(20))
    expect(pod(api, 'good')?.status?.phase).toBe('Succeeded')
    expect(pod(api, 'bad')?.status?.phase).toBe('Failed')
    expect(state(api, 'again')?.restartCount).toBeGreaterThan(0)
    const ready = pod(api, 'good')?.status?.conditions?.find((c) => c.type === 'Ready')
    expect(ready).toMatchObject({ status: 'False', reason: 'PodCompleted' })
  })

  it('reports why an image cannot be pulled, and backs off', () => {
    const { api } = cluster()
    run(api, 'typo', { containers: [{ name: 'c', image: 'nginx:1.161' }] })
    api.until(() => state(api, 'typo')?.state?.waiting?.reason === 'ErrImagePull')
    const name = 'docker.io/library/nginx:1.161'
    const why = `failed to pull and unpack image "${name}": failed to resolve image: ${name}: not found`
    expect(state(api, 'typo')?.state?.waiting?.message).toContain(why)
    api.until(() => state(api, 'typo')?.state?.waiting?.reason === 'ImagePullBackOff')
    expect(state(api, 'typo')?.state?.waiting?.message).toContain(
      'Back-off pulling image "nginx:1.161": ErrImagePull: ',
    )
    expect(pod(api, 'typo')?.status?.phase).toBe('Pending')
  })

  it('applies the results of readiness and liveness probes', () => {
    const { api } = cluster()
    const command = 'touch /tmp/ok; sleep 12; rm /tmp/ok; sleep 600'
    const check = { exec: { command: ['cat', '/tmp/ok'] }, periodSeconds: 2, failureThreshold: 2 }
    run(api, 'probed', {
      terminationGracePeriodSeconds: 3,
      ...shell(command, {
        readinessProbe: check,
        livenessProbe: { ...check, failureThreshold: 4 },
      }),
    })
    api.until(() => isReady(pod(api, 'probed')))
    api.until(() => !isReady(pod(api, 'probed')), seconds(20))
    expect(state(api, 'probed')?.restartCount).toBe(0)
    api.until(() => (state(api, 'probed')?.restartCount ?? 0) > 0, seconds(20))
    expect(state(api, 'probed')?.lastState?.terminated?.exitCode).toBe(137)
    const reported = events(api, 'probed')
    expect(reported).toContain('Killing: Container c failed liveness probe, will be restarted')
    expect(reported).toContain(
      "Unhealthy: Readiness probe failed: cat: can't open '/tmp/ok': No such file or directory\n",
    )
  })

  it('runs HTTP startup and liveness probes', () => {
    const { api } = cluster()
    run(api, 'slow', {
      containers: [
        {
          name: 'c',
          image: 'registry.k8s.io/e2e-test-images/agnhost:2.53',
          args: ['liveness'],
          startupProbe: { httpGet: { path: '/healthz', port: 8080 }, periodSeconds: 1 },
          livenessProbe: { httpGet: { path: '/healthz', port: 8080 }, periodSeconds: 3 },
        },
      ],
    })
    api.until(() => isReady(pod(api, 'slow')))
    api.until(() => (state(api, 'slow')?.restartCount ?? 0) > 0)
    expect(events(api, 'slow')).toContain(
      'Unhealthy: Liveness probe failed: HTTP probe failed with statuscode: 500',
    )
  })

  it('runs init containers in order, with sidecars alongside', () => {
    const { api } = cluster()
    const image = 'busybox:1.36'
    run(api, 'staged', {
      restartPolicy: 'Never',
      initContainers: [
        { name: 'one', image, command: ['sleep', '2'] },
        {
          name: 'side',
          image,
          command: ['sh', '-c', 'trap "exit 0" TERM; while true; do sleep 1; done'],
          restartPolicy: 'Always',
        },
        { name: 'two', image, command: ['sleep', '2'] },
      ],
      containers: [{ name: 'main', image, command: ['sleep', '5'] }],
    })
    const status = () => pod(api, 'staged')?.status
    const initialized = () => status()?.conditions?.find((c) => c.type === 'Initialized')
    api.until(() => initialized()?.message === 'containers with incomplete status: [two]')
    expect(status()?.phase).toBe('Pending')
    expect(status()?.containerStatuses?.[0]?.state?.waiting?.reason).toBe('PodInitializing')
    api.until(() => pod(api, 'staged')?.status?.phase === 'Running')
    api.until(() => pod(api, 'staged')?.status?.phase === 'Succeeded')
    const ended = pod(api, 'staged')?.status?.initContainerStatuses
    expect(ended?.map((c) => c.state?.terminated?.exitCode)).toEqual([0, 0, 0])
  })

  it('KL4 keeps the Pod object until its containers have stopped', () => {
    const { api, runtime } = cluster()
    run(api, 'deaf', { terminationGracePeriodSeconds: 10, ...shell('sleep 1000') })
    api.until(() => isReady(pod(api, 'deaf')))
    const uid = pod(api, 'deaf')?.metadata.uid ?? ''
    api.runTask(api.client.delete(PODS, { namespace: 'default', name: 'deaf' }))
    api.advance(seconds(8))
    expect(pod(api, 'deaf')?.metadata.deletionTimestamp).toBeDefined()
    expect(runtime().pod(uid).containers[0]?.state).toBe('running')
    api.until(() => pod(api, 'deaf') === undefined, seconds(4))
    expect(runtime().podUids()).toEqual([])
  })

  it('KL5 leaves containers running when only the kubelet restarts', () => {
    const { api, machine, runtime } = cluster()
    run(api, 'web', { containers: [{ name: 'c', image: 'nginx' }] })
    run(api, 'gone', { containers: [{ name: 'c', image: 'nginx' }] })
    api.until(() => isReady(pod(api, 'web')) && isReady(pod(api, 'gone')))
    const before = state(api, 'web')
    api.sim.inject('test', () => machine.process('kubelet')?.kill())
    const options = { gracePeriodSeconds: 0 }
    api.runTask(api.client.delete(PODS, { namespace: 'default', name: 'gone' }, options))
    expect(runtime().podUids()).toHaveLength(2)
    api.sim.inject('test', () => startKubelet(machine.host(machine.bootOwner), {}))
    api.advance(seconds(40))
    expect(state(api, 'web')).toEqual(before)
    expect(runtime().podUids()).toEqual([pod(api, 'web')?.metadata.uid])
  })

  it('restarts containers after a power loss', () => {
    const { api, machine } = cluster()
    run(api, 'web', { containers: [{ name: 'c', image: 'nginx' }] })
    api.until(() => isReady(pod(api, 'web')))
    const { containerID } = state(api, 'web') ?? {}
    api.sim.inject('test', () => machine.powerOff('abrupt'))
    api.advance(seconds(5))
    api.sim.inject('test', () => machine.powerOn())
    api.until(() => (state(api, 'web')?.restartCount ?? 0) === 1 && isReady(pod(api, 'web')))
    expect(state(api, 'web')?.lastState?.terminated).toMatchObject({
      exitCode: 255,
      reason: 'Unknown',
      containerID,
    })
  })

  it('records events when its node is cordoned and uncordoned', () => {
    const { api } = cluster()
    for (const unschedulable of [true, false]) {
      const patch = { spec: { unschedulable } }
      api.runTask(api.client.patch(NODES, { name: nodeName }, 'strategic-merge', patch))
      api.advance(seconds(11))
    }
    const reported = events(api, nodeName).filter((text) => text.includes('Schedulable'))
    expect(reported).toEqual([
      'NodeNotSchedulable: Node worker-1 status is now: NodeNotSchedulable',
      'NodeSchedulable: Node worker-1 status is now: NodeSchedulable',
    ])
  })

  it('records a Rebooted event after its machine reboots', () => {
    const { api, machine } = cluster()
    api.advance(seconds(2))
    const reported = () => events(api, nodeName).filter((text) => text.startsWith('Rebooted'))
    expect(events(api, nodeName)).toContain(
      'NodeHasSufficientMemory: Node worker-1 status is now: NodeHasSufficientMemory',
    )
    expect(reported()).toEqual([])
    api.sim.inject('test', () => machine.powerOff('abrupt'))
    api.sim.inject('test', () => machine.powerOn())
    api.advance(seconds(10))
    const { bootID } = get<Node>(api, NODES, nodeName)?.status?.nodeInfo ?? {}
    expect(reported()).toEqual([`Rebooted: Node worker-1 has been rebooted, boot id: ${bootID}`])
  })

  it('stops liveness probes for a terminating pod', () => {
    const { api } = cluster()
    const exec = { command: ['cat', '/tmp/ok'] }
    const livenessProbe = { exec, initialDelaySeconds: 1, periodSeconds: 1 }
    const script =
      'trap "rm /tmp/ok; sleep 15; exit 0" TERM; touch /tmp/ok; while true; do sleep 1; done'
    run(api, 'slow', shell(script, { livenessProbe }))
    api.until(() => isReady(pod(api, 'slow')))
    api.runTask(api.client.delete(PODS, { namespace: 'default', name: 'slow' }))
    api.advance(seconds(12))
    expect(state(api, 'slow')?.state?.running).toBeDefined()
    api.until(() => pod(api, 'slow') === undefined, seconds(8))
    expect(events(api, 'slow').filter((text) => text.startsWith('Unhealthy'))).toEqual([])
  })

  it('rejects a pod whose requests do not fit on the node', () => {
    const { api } = cluster()
    const resources = { requests: { cpu: '3' } }
    run(api, 'one', { containers: [{ name: 'c', image: 'nginx', resources }] })
    run(api, 'two', { containers: [{ name: 'c', image: 'nginx', resources }] })
    api.until(() => pod(api, 'two')?.status?.phase === 'Failed')
    expect(pod(api, 'two')?.status).toMatchObject({
      reason: 'OutOfcpu',
      message:
        "Pod was rejected: Node didn't have enough resource: cpu, requested: 3000, used: 3000, capacity: 4000",
    })
  })

  it('makes an advertised extended resource allocatable, until it is withdrawn', () => {
    const { api } = cluster()
    const allocatableAfter = (amount: string | null) => {
      const where = { name: 'worker-1', subresource: 'status' }
      const status = { capacity: { 'acme.test/gadget': amount } }
      api.runTask(api.client.patch(NODES, where, 'strategic-merge', { status }))
      api.advance(seconds(11))
      return get<Node>(api, NODES, 'worker-1')?.status?.allocatable?.['acme.test/gadget']
    }
    expect(allocatableAfter('4')).toBe('4')
    expect(allocatableAfter(null)).toBeUndefined()
  })

  it('rejects a pod with an unsafe sysctl', () => {
    const { api } = cluster()
    const setting = (name: string) => ({ securityContext: { sysctls: [{ name, value: '1' }] } })
    const containers = [{ name: 'c', image: 'nginx' }]
    run(api, 'safe', { containers, ...setting('kernel/shm_rmid_forced') })
    run(api, 'unsafe', { containers, ...setting('kernel.msgmax') })
    api.until(() => isReady(pod(api, 'safe')))
    expect(pod(api, 'unsafe')?.status).toMatchObject({
      phase: 'Failed',
      reason: 'SysctlForbidden',
      message: 'Pod was rejected: forbidden sysctl: "kernel.msgmax" not allowlisted',
    })
  })

  it('runs a pod only if the runtime has the handler of its RuntimeClass', () => {
    const { api } = cluster()
    const containers = [{ name: 'c', image: 'nginx' }]
    for (const [name, handler] of Object.entries({ plain: 'runc', gvisor: 'runsc' })) {
      const runtimeClass = { metadata: { name }, handler }
      expect(api.runTask(api.client.create(RUNTIMECLASSES, runtimeClass)).ok).toBe(true)
      api.advance(seconds(1))
      run(api, name, { containers, runtimeClassName: name })
    }
    api.until(() => isReady(pod(api, 'plain')))
    expect(pod(api, 'gvisor')?.status?.phase).toBe('Pending')
    expect(events(api, 'gvisor')).toContain(
      'FailedCreatePodSandBox: Failed to create pod sandbox: rpc error: code = Unknown desc = failed to get sandbox runtime: no runtime for "runsc" is configured',
    )
  })

  it.each([
    ['TaintToleration', {}],
    ['PodOSNotSupported', { os: { name: 'windows' } }],
  ])('rejects an unsuitable pod that was bound without the scheduler: %s', (reason, spec) => {
    const { api } = cluster()
    const taints = [{ key: 'a', effect: 'NoExecute' }]
    api.runTask(
      api.client.patch(NODES, { name: nodeName }, 'strategic-merge', { spec: { taints } }),
    )
    api.advance(seconds(1))
    run(api, 'it', { containers: [{ name: 'c', image: 'nginx' }], ...spec })
    run(api, 'fit', {
      containers: [{ name: 'c', image: 'nginx' }],
      tolerations: [{ operator: 'Exists' }],
    })
    api.advance(seconds(5))
    expect(pod(api, 'it')?.status).toMatchObject({ phase: 'Failed', reason })
    expect(pod(api, 'fit')?.status?.phase).toBe('Running')
  })

  it('restores its pod status after another client overwrites it', () => {
    const { api } = cluster()
    run(api, 'web', { containers: [{ name: 'c', image: 'nginx' }] })
    api.until(() => isReady(pod(api, 'web')))
    const conditions = [{ type: 'Ready', status: 'False', reason: 'NodeNotReady' }]
    const where = { namespace: 'default', name: 'web', subresource: 'status' }
    api.runTask(api.client.patch(PODS, where, 'strategic-merge', { status: { conditions } }))
    api.until(() => isReady(pod(api, 'web')), seconds(5))
  })

  it.each([50, 200, 400, 700, 1200, 1900])(
    'cleans up a pod that is deleted %d ms after its creation',
    (ms) => {
      const { api, runtime } = cluster()
      run(api, 'brief', { containers: [{ name: 'c', image: 'nginx' }] })
      api.advance(ms * 1000)
      const options = { gracePeriodSeconds: 0 }
      api.runTask(api.client.delete(PODS, { namespace: 'default', name: 'brief' }, options))
      api.advance(seconds(5))
      expect(runtime().podUids()).toEqual([])
    },
  )

  it('survives a restart of the runtime, as do its containers', () => {
    const { api, machine } = cluster()
    const readinessProbe = { httpGet: { path: '/', port: 80 }, periodSeconds: 2 }
    run(api, 'web', { containers: [{ name: 'c', image: 'nginx', readinessProbe }] })
    run(api, 'brief', { restartPolicy: 'Never', ...shell('sleep 20; exit 3') })
    api.until(() => isReady(pod(api, 'web')) && isReady(pod(api, 'brief')))
    const before = state(api, 'web')
    api.sim.inject('test', () => machine.process('containerd')?.kill())
    const messageAfter = (count: number) => {
      api.advance(seconds(count))
      const { conditions } = get<Node>(api, NODES, nodeName)?.status ?? {}
      return conditions?.find(({ type }) => type === 'Ready')?.message
    }
    expect(messageAfter(29)).toBe('kubelet is posting ready status')
    expect(messageAfter(12)).toBe('container runtime is down')
    expect(messageAfter(138)).toBe('container runtime is down')
    expect(messageAfter(12)).toMatch(
      /^\[container runtime is down, PLEG is not healthy: pleg was last seen active 3m[\d.]+s ago; threshold is 3m0s]$/,
    )
    api.sim.inject('test', () => {
      const factory = containerd({
        network: (env) => new PodNetwork(env),
        userland: () => userland,
      })
      machine.host(machine.bootOwner).start('containerd', factory)
    })
    expect(messageAfter(2)).toContain('container runtime is down')
    api.until(() => isReady(get<Node>(api, NODES, nodeName)))
    api.until(() => pod(api, 'brief')?.status?.phase === 'Failed')
    expect(state(api, 'brief')?.state?.terminated).toMatchObject({ exitCode: 3, reason: 'Error' })
    api.advance(seconds(10))
    expect(state(api, 'web')).toEqual(before)
    api.runTask(api.client.delete(PODS, { namespace: 'default', name: 'web' }))
    api.until(() => pod(api, 'web') === undefined, seconds(5))
  })

  it('goes on with the next pod address after a boot, and removes old init containers', () => {
    const { api, machine } = cluster()
    const initContainers = shell('true', { name: 'init' }).containers
    run(api, 'web', { initContainers, ...shell('sleep 999') })
    api.advance(seconds(20))
    expect(pod(api, 'web')?.status?.podIP).toBe('10.244.1.2')
    api.sim.inject('test', () => machine.powerOff('abrupt'))
    api.sim.inject('test', () => machine.powerOn())
    api.advance(seconds(30))
    expect(pod(api, 'web')?.status).toMatchObject({
      podIP: '10.244.1.3',
      initContainerStatuses: [{ restartCount: 1, lastState: { terminated: { exitCode: 0 } } }],
    })
    expect(machine.disk.list('containerd/container/')).toHaveLength(3)
  })

  it('restarts the containers of a shim that was killed', () => {
    const { api, machine } = cluster()
    run(api, 'web', { containers: [{ name: 'c', image: 'nginx' }] })
    api.until(() => isReady(pod(api, 'web')))
    api.sim.inject('test', () => machine.process('containerd-shim')?.kill())
    api.until(() => state(api, 'web')?.restartCount === 1 && isReady(pod(api, 'web')))
  })

  it('does no periodic work for healthy pods', () => {
    const { api } = cluster()
    for (let i = 0; i < 30; i++) run(api, `p${i}`, { containers: [{ name: 'c', image: 'nginx' }] })
    api.until(() =>
      Array.from({ length: 30 }, (_, i) => `p${i}`).every((n) => isReady(pod(api, n))),
    )
    api.advance(seconds(60))
    const before = api.sim.eventsHandled
    api.advance(seconds(300))
    const kubeletEvents = api.sim
      .trace(0, 100_000)
      .filter((e) => e.machine === nodeName && e.time > api.sim.now - seconds(300))
    expect(kubeletEvents.length).toBeLessThan(400)
    expect(api.sim.eventsHandled).toBeGreaterThan(before)
  })
})
