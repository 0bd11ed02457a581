import { expect } from 'vitest'
import { isReady } from '../../api/machinery/conditions'
import { NAMESPACES, PODS } from '../../api/resources'
import { minutes, seconds } from '../../sim/time'
import { nameOf } from './learner'
import type { Promises } from './promise'

export const firstSteps: Promises = {
  web(me) {
    const { c } = me
    const early = c.always('the Service sends nothing to a pod that is not ready', () =>
      me.endpoints('web').every((name) => isReady(me.pod(name)!)),
    )
    const names = me.served('web', 3)
    early()
    expect(new Set(c.responsesByPod('http://web.default/', 30).keys())).toEqual(
      new Set(names.map((name) => `default/${name}`)),
    )
    expect(me.page('http://web.default/')).toContain('<h1>Welcome to nginx!</h1>')
    expect(me.log(names[0]!)).toMatch(/"GET \/ HTTP\/1\.1" 200 .* "kube-probe\/1\.36"/)
  },

  pod(me) {
    const [pod] = me.ready('alone')
    expect(me.page(`http://${pod?.status.podIP}/`)).toContain('Welcome to nginx!')
    me.delete(pod!)
    me.until('the pod is deleted', () => me.pod('alone') === undefined)
    me.wait(minutes(2))
    expect(me.pods('alone')).toEqual([])
    expect(me.fetch(`http://${pod?.status.podIP}/`).status).toBe(0)
  },

  'two-containers'(me) {
    me.until('the server runs', () => me.pod('pair')?.status.phase === 'Running')
    const [pod] = me.ready('pair')
    expect(pod?.status.containerStatuses?.map(({ ready }) => ready)).toEqual([true, true])
    const addresses = ['nginx', 'companion'].map((name) => me.print('pair', 'hostname -i', name))
    expect(addresses).toEqual(Array(2).fill(`${pod?.status.podIP}\n`))
    expect(me.print('pair', 'wget -qO- localhost', 'companion')).toContain('Welcome to nginx!')
    expect(me.log('pair', 'companion')).toBe('still here\n')
    me.c.perform({ type: 'crashContainer', pod: 'pair', container: 'companion' })
    me.until(
      'the pod is not ready while a container is down',
      () => !isReady(me.pod('pair')!),
      seconds(20),
    )
  },

  init(me) {
    const seen: string[] = []
    me.until('the server runs', () => {
      const status = me.row(PODS, 'prepared').STATUS ?? ''
      if (seen.at(-1) !== status) seen.push(status)
      return status === 'Running'
    })
    expect(seen.filter((status) => status.startsWith('Init'))).toEqual(['Init:0/2', 'Init:1/2'])
    expect(me.log('prepared', 'fetch') + me.log('prepared', 'unpack')).toBe('fetching\nunpacking\n')
    const { initContainerStatuses, containerStatuses } = me.pod('prepared')!.status
    const started = containerStatuses?.[0]?.state?.running?.startedAt ?? ''
    for (const { state } of initContainerStatuses ?? []) {
      const { exitCode, finishedAt = 'never' } = state?.terminated ?? {}
      expect([exitCode, finishedAt <= started]).toEqual([0, true])
    }
  },

  sidecar(me) {
    me.ready('escorted')
    me.wait(minutes(3))
    expect(me.row(PODS, 'escorted')).toMatchObject({ READY: '2/2', RESTARTS: '0' })
    expect(me.print('escorted', 'wget -qO- localhost', 'proxy')).toContain('Welcome to nginx!')
  },

  once(me) {
    me.until('the pod succeeds', () => me.pod('greeting')?.status.phase === 'Succeeded')
    expect(me.log('greeting')).toContain('Hello from Docker!')
    me.wait(minutes(2))
    expect(me.row(PODS, 'greeting')).toMatchObject({ STATUS: 'Completed', RESTARTS: '0' })
    expect(me.pod('greeting')?.status.containerStatuses).toMatchObject([
      { state: { terminated: { exitCode: 0, reason: 'Completed' } } },
    ])
  },

  namespace(me) {
    const [pod] = me.ready('web', 2)
    expect(pod?.metadata.namespace).toBe('team-a')
    me.c.delete(NAMESPACES, 'team-a')
    const all = () => me.pods('web')
    const held = me.c.always('the namespace outlives its pods', () => {
      return all().length === 0 || me.c.view(NAMESPACES).get('team-a') !== undefined
    })
    expect(me.row(NAMESPACES, 'team-a').STATUS).toBe('Terminating')
    me.until('the namespace is deleted', () => me.c.get(NAMESPACES, 'team-a') === undefined)
    held()
    expect(all()).toEqual([])
  },

  async scale(me) {
    for (const [from, to] of [
      [2, 6],
      [6, 1],
    ] as const) {
      me.served('crowd', from)
      await me.change(`replicas: ${from}`, `replicas: ${to}`)
      const names = me.served('crowd', to)
      const answered = [...me.c.responsesByPod('http://crowd.default/', to * 12).keys()].sort()
      expect(answered).toEqual(names.map((name) => `default/${name}`).toSorted())
    }
    expect(me.ready('crowd', 1).map(nameOf)).toHaveLength(1)
  },
}
