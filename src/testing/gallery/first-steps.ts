import { expect } from 'vitest'
import { isReady } from '../../api/machinery/conditions'
import { NAMESPACES, PODS } from '../../api/resources'
import { minutes, seconds } from '../../sim/time'
import type { ExampleChecks } from './example-checks'
import { nameOf } from './learner'

export const firstSteps: ExampleChecks = {
  web(learner) {
    const { scenario } = learner
    const endInvariant = scenario.always(
      'the Service sends nothing to a pod that is not ready',
      () => learner.endpoints('web').every((name) => isReady(learner.pod(name)!)),
    )
    const names = learner.waitForEndpoints('web', 3)
    endInvariant()
    expect(new Set(scenario.responsesByPod('http://web.default/', 30).keys())).toEqual(
      new Set(names.map((name) => `default/${name}`)),
    )
    expect(learner.fetchBody('http://web.default/')).toContain('<h1>Welcome to nginx!</h1>')
    expect(learner.log(names[0]!)).toMatch(/"GET \/ HTTP\/1\.1" 200 .* "kube-probe\/1\.36"/)
  },

  'two-tiers'(learner) {
    for (const app of ['api', 'shop']) {
      learner.waitForEndpoints(app, 3)
      expect(new Set(learner.nodes(app)).size).toBe(3)
    }
    expect(learner.fetchBody('http://shop.default/')).toContain('Hostname: api-')
    const statuses = () =>
      new Set(Array.from({ length: 20 }, () => learner.fetch('http://shop.default/').status))
    learner.scenario.machine('worker-2').powerOff('abrupt')
    expect(statuses()).toContain(504)
    learner.wait(seconds(70))
    expect(['api', 'shop'].flatMap((app) => learner.endpoints(app))).toHaveLength(6)
    expect(statuses()).toEqual(new Set([200]))
  },

  pod(learner) {
    const [pod] = learner.waitForReady('alone')
    expect(learner.fetchBody(`http://${pod?.status.podIP}/`)).toContain('Welcome to nginx!')
    learner.deletePod(pod!)
    learner.until('the pod is deleted', () => learner.pod('alone') === undefined)
    learner.wait(minutes(2))
    expect(learner.pods('alone')).toEqual([])
    expect(learner.fetch(`http://${pod?.status.podIP}/`).status).toBe(0)
  },

  'two-containers'(learner) {
    learner.until('the server runs', () => learner.pod('pair')?.status.phase === 'Running')
    const [pod] = learner.waitForReady('pair')
    expect(pod?.status.containerStatuses?.map(({ ready }) => ready)).toEqual([true, true])
    const addresses = ['nginx', 'companion'].map((name) =>
      learner.outputOf('pair', 'hostname -i', name),
    )
    expect(addresses).toEqual(Array(2).fill(`${pod?.status.podIP}\n`))
    expect(learner.outputOf('pair', 'wget -qO- localhost', 'companion')).toContain(
      'Welcome to nginx!',
    )
    expect(learner.log('pair', 'companion')).toBe('still here\n')
    learner.scenario.perform({ type: 'crashContainer', pod: 'pair', container: 'companion' })
    learner.until(
      'the pod is not ready while a container is down',
      () => !isReady(learner.pod('pair')!),
      seconds(20),
    )
  },

  init(learner) {
    const seen: string[] = []
    learner.until('the server runs', () => {
      const status = learner.row(PODS, 'prepared').STATUS ?? ''
      if (seen.at(-1) !== status) seen.push(status)
      return status === 'Running'
    })
    expect(seen.filter((status) => status.startsWith('Init'))).toEqual(['Init:0/2', 'Init:1/2'])
    expect(learner.log('prepared', 'fetch') + learner.log('prepared', 'unpack')).toBe(
      'fetching\nunpacking\n',
    )
    const { initContainerStatuses, containerStatuses } = learner.pod('prepared')!.status
    const started = containerStatuses?.[0]?.state?.running?.startedAt ?? ''
    for (const { state } of initContainerStatuses ?? []) {
      const { exitCode, finishedAt = 'never' } = state?.terminated ?? {}
      expect([exitCode, finishedAt <= started]).toEqual([0, true])
    }
  },

  sidecar(learner) {
    learner.waitForReady('escorted')
    learner.wait(minutes(3))
    expect(learner.row(PODS, 'escorted')).toMatchObject({ READY: '2/2', RESTARTS: '0' })
    expect(learner.outputOf('escorted', 'wget -qO- localhost', 'proxy')).toContain(
      'Welcome to nginx!',
    )
  },

  once(learner) {
    learner.until('the pod succeeds', () => learner.pod('greeting')?.status.phase === 'Succeeded')
    expect(learner.log('greeting')).toContain('Hello from Docker!')
    learner.wait(minutes(2))
    expect(learner.row(PODS, 'greeting')).toMatchObject({ STATUS: 'Completed', RESTARTS: '0' })
    expect(learner.pod('greeting')?.status.containerStatuses).toMatchObject([
      { state: { terminated: { exitCode: 0, reason: 'Completed' } } },
    ])
  },

  namespace(learner) {
    const [pod] = learner.waitForReady('web', 2)
    expect(pod?.metadata.namespace).toBe('team-a')
    learner.scenario.delete(NAMESPACES, 'team-a')
    const all = () => learner.pods('web')
    const endInvariant = learner.scenario.always('the namespace outlives its pods', () => {
      return all().length === 0 || learner.scenario.view(NAMESPACES).get('team-a') !== undefined
    })
    expect(learner.row(NAMESPACES, 'team-a').STATUS).toBe('Terminating')
    learner.until(
      'the namespace is deleted',
      () => learner.scenario.get(NAMESPACES, 'team-a') === undefined,
    )
    endInvariant()
    expect(all()).toEqual([])
  },

  async scale(learner) {
    for (const [from, to] of [
      [2, 6],
      [6, 1],
    ] as const) {
      learner.waitForEndpoints('crowd', from)
      await learner.editManifest(`replicas: ${from}`, `replicas: ${to}`)
      const names = learner.waitForEndpoints('crowd', to)
      const responders = [
        ...learner.scenario.responsesByPod('http://crowd.default/', to * 12).keys(),
      ].sort()
      expect(responders).toEqual(names.map((name) => `default/${name}`).toSorted())
    }
    expect(learner.waitForReady('crowd', 1).map(nameOf)).toHaveLength(1)
  },
}
