import { describe, expect, it } from 'vitest'
import {
  cluster,
  events,
  eventsOf,
  pod,
  run,
  state,
} from '../../../../testing/fixtures/node-fixture'
import type { Container } from '../../../api/generated/core-v1'
import { PODS } from '../../../api/resources'
import { minutes, seconds } from '../../../sim/time'

const image = 'busybox:1.36'
const sleeper = { name: 'c', image, command: ['sleep', '3600'] }

describe('a postStart hook', () => {
  /** Runs a pod with this postStart hook until three seconds after its container has started. */
  function runWithPostStart(postStart: NonNullable<Container['lifecycle']>['postStart']) {
    const { api } = cluster()
    const lifecycle = { postStart, preStop: { exec: { command: ['true'] } } }
    const server = { name: 'c', image: 'nginx:1.27', lifecycle }
    run(api, 'it', { terminationGracePeriodSeconds: 1, containers: [server] })
    api.until(() => eventsOf(api, 'Started').length > 0)
    // The entrypoint ignores SIGTERM this early, so wait for the SIGKILL after the grace period.
    api.advance(seconds(3))
    return { status: state(api, 'it'), uid: pod(api, 'it')?.metadata.uid, said: events(api, 'it') }
  }

  it("fails with the real kubelet's message when the HTTP connection is refused", () => {
    const { status, uid, said: recorded } = runWithPostStart({ httpGet: { port: 81, path: '/' } })
    expect(status?.state?.waiting?.reason).toBe('PostStartHookError')
    expect(status?.state?.waiting?.message).toMatch(
      `HTTP lifecycle hook (/) for Container "c" in Pod "it_default(${uid})" failed - error: Get "http://10.244.1.2:81/": dial tcp 10.244.1.2:81: connect: connection refused`,
    )
    expect(recorded).toContain('FailedPostStartHook: PostStartHook failed')
    expect(recorded).toContain('Killing: FailedPostStartHook')
  })

  it('fails when its command fails', () => {
    const { status, uid } = runWithPostStart({ exec: { command: ['sh', '-c', 'exit 3'] } })
    expect(status?.state?.waiting?.message).toBe(
      `Exec lifecycle hook ([sh -c exit 3]) for Container "c" in Pod "it_default(${uid})" failed - error: command 'sh -c exit 3' exited with 3: , message: ""`,
    )
  })

  it('always fails as a tcpSocket handler', () => {
    const { status } = runWithPostStart({ tcpSocket: { port: 80 } })
    expect(status?.state?.waiting?.reason).toBe('PostStartHookError')
  })
})

describe('pod termination', () => {
  it.each([
    ['/not-there', 80, 0],
    ['/', 81, 1],
  ])(
    'sends the preStop request for %s to port %d, and accepts any HTTP status',
    (path, port, failures) => {
      const { api } = cluster()
      const lifecycle = { preStop: { httpGet: { path, port } } }
      run(api, 'it', { containers: [{ name: 'c', image: 'nginx:1.27', lifecycle }] })
      api.advance(seconds(5))
      api.runTask(api.client.delete(PODS, { namespace: 'default', name: 'it' }))
      api.advance(seconds(5))
      expect(eventsOf(api, 'FailedPreStopHook')).toHaveLength(failures)
    },
  )

  it('runs the preStop hooks of sidecars immediately, and stops the sidecars last', () => {
    const { api, runtime } = cluster()
    const slow = 'trap "sleep 2; exit 0" TERM; while true; do sleep 1; done'
    const container = (name: string, more: object = {}) => ({
      name,
      image,
      command: ['sh', '-c', slow],
      lifecycle: { preStop: { exec: { command: ['sh', '-c', 'sleep 5'] } } },
      ...more,
    })
    const initContainers = ['first', 'second'].map((name) =>
      container(name, { restartPolicy: 'Always' }),
    )
    run(api, 'it', { initContainers, containers: [container('main')] })
    api.until(() => eventsOf(api, 'Started').length === 3)
    const startedAt = api.sim.now
    const { uid = '' } = pod(api, 'it')?.metadata ?? {}
    api.runTask(api.client.delete(PODS, { namespace: 'default', name: 'it' }))
    api.advance(seconds(1))
    expect(
      eventsOf(api, 'Killing')
        .map(({ message }) => message)
        .sort(),
    ).toEqual(['Stopping container first', 'Stopping container main', 'Stopping container second'])
    const ended: string[] = []
    api.until(() => {
      const running = runtime()
        .pod(uid)
        .containers.filter(({ state }) => state === 'running')
      const stopped = ['first', 'second', 'main'].filter((name) => {
        return !ended.includes(name) && running.every(({ config }) => config.name !== name)
      })
      ended.push(...stopped)
      return running.length === 0
    })
    expect(ended).toEqual(['main', 'second', 'first'])
    expect(api.sim.now - startedAt).toBeLessThan(seconds(16))
  })
})

describe('a probe that cannot run', () => {
  it.each([
    [
      { exec: { command: ['healthcheck'] } },
      /^Liveness probe errored and resulted in unknown state: rpc error: code = Unknown desc = failed to exec in container: failed to start exec "[0-9a-f]{64}": OCI runtime exec failed: exec failed: unable to start container process: exec: "healthcheck": executable file not found in \$PATH$/,
    ],
    [
      { httpGet: { port: 'web', path: '/' } },
      /^Liveness probe errored and resulted in unknown state: strconv.Atoi: parsing "web": invalid syntax$/,
    ],
  ])('records an event and does not restart the container: %j', (probe, message) => {
    const { api } = cluster()
    const livenessProbe = { ...probe, periodSeconds: 5, failureThreshold: 1 }
    run(api, 'it', { containers: [{ ...sleeper, livenessProbe }] })
    api.advance(minutes(1))
    expect(eventsOf(api, 'Unhealthy')[0]?.message).toMatch(message)
    expect(state(api, 'it')?.restartCount).toBe(0)
  })
})
