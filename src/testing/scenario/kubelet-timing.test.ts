import { beforeEach, expect, it } from 'vitest'
import { isReady } from '#engine/api/machinery/conditions'
import { PODS } from '#engine/api/resources'
import { crashLoopExit } from '#engine/api/workloads/container-restart'
import { entryOf } from '#engine/lab/diagnosis/diagnosis'
import { seconds } from '#engine/sim/time'
import { nginx, pod, shell, spec } from '../upstream/workers/scenarios/parts'
import { typistAt } from '../workstation/typist'
import { scenario } from './scenario'

const c = scenario({ masters: 1, workers: 1 })
c.boot()
const { run, runFailing } = typistAt(c)
const current = (name = 'a') => c.view(PODS).get(`default/${name}`)!
const status = () => current().status.containerStatuses![0]!
const entry = () => entryOf(c.cluster.diagnose(), 'pod/a')!
const tcpSocket = { port: 80 }

beforeEach(() => void run('kubectl delete pods --all --force'))

it.each([
  { startupProbe: { tcpSocket, periodSeconds: 120 } },
  { readinessProbe: { tcpSocket, initialDelaySeconds: 15, periodSeconds: 40 } },
])("the diagnosis waits for the probe's first tick: %j", (probes) => {
  c.apply(pod('a', spec(nginx(probes))))
  c.advance(seconds(20))
  const { state, wait } = entry()
  expect([state, wait?.type]).toEqual(['waiting', 'probeDelay'])
  c.until('the pod is ready', () => isReady(current()))
  expect(Math.abs(c.now - wait!.until!)).toBeLessThan(seconds(1))
})

it('a periodic sync runs the readiness probe of an unready container', () => {
  const readinessProbe = { tcpSocket, initialDelaySeconds: 10, periodSeconds: 600 }
  c.apply(pod('a', spec(nginx({ readinessProbe }))))
  c.advance(seconds(55))
  expect(isReady(current())).toBe(false)
  c.advance(seconds(45))
  expect(isReady(current())).toBe(true)
})

it.each([
  ['false', 'Error'],
  ['true', 'Completed'],
])('a loop of `%s` is known by its status %s, with its next restart', (command, reason) => {
  c.apply(pod('a', spec(shell(command))))
  c.advance(seconds(8))
  expect(status().state?.terminated?.reason).toBe(reason)
  expect(crashLoopExit(current(), status())).toBe(status().state?.terminated)
  c.advance(entry().wait!.until! - c.now - seconds(1))
  expect(status().restartCount).toBe(1)
  c.advance(seconds(4))
  expect([status().restartCount, entry().state]).toEqual([2, 'stuck'])
})

it('a container that succeeds at its second try is in no loop', () => {
  const volumeMounts = [{ name: 'v', mountPath: '/v' }]
  const containers = [shell('rm /v/f || ! touch /v/f', { volumeMounts }), nginx({ name: 'web' })]
  c.apply(
    pod('a', { containers, restartPolicy: 'OnFailure', volumes: [{ name: 'v', emptyDir: {} }] }),
  )
  c.advance(seconds(10))
  expect(status()).toMatchObject({ restartCount: 1, state: { terminated: { exitCode: 0 } } })
  expect(crashLoopExit(current(), status())).toBeUndefined()
})

it('a restarted kubelet spreads the first probes over their period', () => {
  const names = [...'abcdef']
  run('ssh worker-1 sudo systemctl restart kubelet')
  for (const name of names)
    c.apply(pod(name, spec(nginx({ startupProbe: { tcpSocket, periodSeconds: 100 } }))))
  c.advance(seconds(110))
  const times = names.map(
    (name) =>
      current(name).status.conditions?.find(({ type }) => type === 'Ready')?.lastTransitionTime,
  )
  expect(new Set(times).size).toBeGreaterThan(3)
})

it('the diagnosis names a probed port that is open only for localhost', () => {
  c.apply(pod('a', spec(shell('httpd -f -p 127.0.0.1:80', { readinessProbe: { tcpSocket } }))))
  c.advance(seconds(30))
  expect(run('lab diagnose')).toMatch(/pod\/a +stuck .*open only for localhost/)
})

it.each([
  ['busybox', 'No route to host'],
  ['alpine', 'Host is unreachable'],
])('%s words a failed connection as its C library does', (image, text) => {
  c.apply(pod('a', spec(shell('sleep 99', { image }))))
  c.advance(seconds(10))
  expect(
    runFailing(`kubectl exec a -- wget ${current().status.podIP?.replace(/\d+$/, '200')}`),
  ).toContain(text)
})
