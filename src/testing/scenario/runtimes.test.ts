import { describe, expect, it } from 'vitest'
import type { Event, Node, Pod } from '#engine/api/generated/core-v1'
import type { KubeObject } from '#engine/api/object'
import { type RuntimeName, runtimeNames } from '#engine/lab/spec/spec'
import type { Containerd } from '#engine/node/runtime/containerd'
import { runtimeKinds, runtimeProcess } from '#engine/node/runtime/runtime-kind'
import { seconds } from '#engine/sim/time'
import { type Scenario, scenario } from './scenario'

/**
 * Creates a cluster with one worker for each container runtime. Each worker gets a healthy pod, a
 * pod with a bad command and a pod with a missing image.
 */
function cluster(): Scenario {
  const c = scenario({ masters: 1, workers: 3, runtimes: runtimeNames })
  c.boot()
  c.settle()
  const spec = (nodeName: string, container: object) => ({
    nodeName,
    containers: [{ name: 'c', image: 'nginx:1.27', ...container }],
  })
  const apply = (name: string, worker: number, container: object) =>
    c.apply({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: `${name}-${worker}`, namespace: 'default' },
      spec: spec(`worker-${worker}`, container),
    } as KubeObject)
  for (const worker of [1, 2, 3]) {
    apply('web', worker, {})
    apply('typo', worker, { command: ['ngnix'] })
    apply('absent', worker, { image: 'nginx:1.99' })
  }
  c.advance(seconds(20))
  return c
}

const c = cluster()
const find = <T>(kind: string, name: string) =>
  c.cluster.objects().find((o) => o.kind === kind && o.metadata.name === name) as T | undefined
const statusOf = (name: string) => find<Pod>('Pod', name)?.status?.containerStatuses?.[0]

describe.each([
  ['containerd', 1, 'docker.io/library/nginx:1.27', 'RunContainerError', 'runc create failed'],
  ['cri-o', 2, 'docker.io/library/nginx:1.27', 'CreateContainerError', 'executable file `ngnix`'],
  ['docker', 3, 'nginx:1.27', 'RunContainerError', 'Error response from daemon: failed to create'],
] as const)('a worker with %s', (name: RuntimeName, worker, image, reason, message) => {
  it("reports the runtime's name in its Node and in container IDs", () => {
    const node = find<Node>('Node', `worker-${worker}`)
    const { version, process } = runtimeKinds[name]
    expect(node?.status?.nodeInfo?.containerRuntimeVersion).toBe(`${name}://${version}`)
    expect(statusOf(`web-${worker}`)).toMatchObject({ ready: true, image })
    expect(statusOf(`web-${worker}`)?.containerID).toMatch(new RegExp(`^${name}://[0-9a-f]{64}$`))
    expect(c.cluster.machine(`worker-${worker}`)?.process(process)?.status).toBe('running')
  })

  it("reports the runtime's own error for a container that can't start", () => {
    const messages = c.cluster
      .objects()
      .filter((o) => o.kind === 'Event')
      .map((o) => o as unknown as Event)
      .filter((event) => event.involvedObject.name === `typo-${worker}`)
      .map((event) => event.message)
    expect(messages.join('\n')).toContain(message)
    const { state, lastState } = statusOf(`typo-${worker}`) ?? {}
    const reasons = [state?.waiting?.reason, lastState?.terminated?.reason]
    expect([reason, 'CrashLoopBackOff']).toContain(reasons[0])
  })

  it("reports the runtime's own errors for a failed pull and a failed exec", () => {
    const waiting = statusOf(`absent-${worker}`)?.state?.waiting?.message
    expect(waiting).toContain(
      name === 'containerd' ? 'failed to pull and unpack' : 'manifest unknown',
    )
    const machine = c.cluster.machine(`worker-${worker}`)
    const runtime = machine && (runtimeProcess(machine)?.program as Containerd)
    const id = statusOf(`web-${worker}`)?.containerID?.replace(/.*:\/\//, '') ?? ''
    const request = { command: ['nano'], stdin: false, tty: false }
    let error = ''
    c.cluster.sim.inject('test.exec', () => {
      const opened = runtime?.openExec(id, request)
      if (opened && !opened.ok) error = opened.error
    })
    expect(error).toContain(name === 'cri-o' ? 'executable file `nano` not found' : 'exec: "nano"')
  })
})
