import { expect } from 'vitest'
import type { Pod } from '../../api/generated/core-v1'
import { isReady } from '../../api/machinery/conditions'
import { NODES, SERVICES } from '../../api/resources'
import { minutes, seconds } from '../../sim/time'
import { restarts } from './container-state'
import { nameOf } from './learner'
import type { Promises } from './promise'

export const services: Promises = {
  'node-port'(me) {
    me.served('shown', 2)
    const nodes = me.c.list(NODES)
    expect(nodes).toHaveLength(4)
    for (const { status } of nodes) {
      const address = status.addresses?.find(({ type }) => type === 'InternalIP')?.address
      expect(me.page(`http://${address}:30080/`)).toContain('Welcome to nginx!')
    }
  },

  headless(me) {
    const pods = me.ready('peers', 3)
    me.served('peers', 3)
    expect(me.row(SERVICES, 'peers')['CLUSTER-IP']).toBe('None')
    const resolved = me.print(pods[0]!, 'getent ahostsv4 peers').match(/^\S+(?= +STREAM )/gm)
    expect(resolved?.toSorted()).toEqual(pods.map(({ status }) => status.podIP).toSorted())
  },

  'network-policy'(me) {
    me.ready('vault')
    const [friend] = me.ready('friend')
    const [guest] = me.ready('guest')
    me.wait(minutes(1))
    expect(me.log(friend!)).toContain('Welcome to nginx!')
    expect(me.log(guest!)).not.toContain('Welcome to nginx!')
    expect(me.log(guest!)).toContain('wget: download timed out')
  },

  async 'wrong-selector'(me) {
    me.ready('store', 2)
    expect(me.fetch('http://store.default/').status).toBe(0)
    await me.change('app: shop', 'app: store')
    me.served('store', 2)
    expect(me.page('http://store.default/')).toContain('Welcome to nginx!')
  },

  'not-ready'(me) {
    const running = () => me.pods('shy').filter(({ status }) => status.phase === 'Running')
    me.until('both pods run', () => running().length === 2)
    me.wait(minutes(1))
    expect(running().filter(isReady)).toEqual([])
    expect(me.told('shy-')).toContain(
      'Unhealthy: Readiness probe failed: HTTP probe failed with statuscode: 404',
    )
    expect(me.fetch('http://shy.default/').status).toBe(0)
    expect(me.page(`http://${running()[0]?.status.podIP}/`)).toContain('Welcome to nginx!')
  },

  liveness(me) {
    me.until('the pod runs', () => me.pods('ailing')[0]?.status.phase === 'Running')
    const [pod] = me.pods('ailing')
    const check = `http://${pod?.status.podIP}:8080/healthz`
    me.wait(seconds(8))
    expect(me.fetch(check)).toMatchObject({ status: 200, body: 'ok' })
    me.wait(seconds(3))
    expect(me.fetch(check)).toMatchObject({ status: 500, body: expect.stringMatching(/^error: 1/) })
    expect(restarts(me.pods('ailing')[0])).toBe(0)
    me.until('the container restarts', () => restarts(me.pods('ailing')[0]) === 1, seconds(45))
    const about = me.events(nameOf(pod!))
    const failed = about.find(({ reason }) => reason === 'Unhealthy')
    expect(failed).toMatchObject({
      count: 3,
      message: 'Liveness probe failed: HTTP probe failed with statuscode: 500',
    })
    expect(me.told('ailing-')).toContain(
      'Killing: Container server failed liveness probe, will be restarted',
    )
    me.wait(seconds(1))
    expect(me.fetch(check).status).toBe(200)
  },

  startup(me) {
    const [pod] = me.ready('slow-start')
    const [server] = pod!.status.containerStatuses!
    const began = Date.parse(server?.state?.running?.startedAt ?? '')
    const up = /^(\S+) .*: ready for connections/m.exec(me.log(pod!))?.[1]
    expect((Date.parse(up ?? '') - began) / 1000).toBeCloseTo(8, 0)
    me.wait(minutes(2))
    expect(me.print(pod!, 'mysql -N -e "SELECT 6 * 7"')).toBe('42\n')
    expect(restarts(me.pods('slow-start')[0])).toBe(0)
    expect(me.told('slow-start-')).not.toContain('Liveness probe failed')
  },

  impatient(me) {
    for (const time of [1, 2]) {
      me.until(`restart ${time}`, () => restarts(me.pods('impatient')[0]) === time)
      const said = me.log(me.pods('impatient')[0]!, '', { previous: 'true' })
      expect(said).toContain('Initializing database files')
      expect(said).not.toContain('ready for connections')
    }
  },
  'exec-probe'(me) {
    me.until('the pod runs', () => me.pod('forgetful')?.status.phase === 'Running')
    me.wait(seconds(28))
    expect(me.shell('forgetful', 'cat /tmp/healthy').code).toBe(0)
    expect(me.told('forgetful')).not.toContain('Unhealthy')
    me.until('the container restarts', () => restarts(me.pod('forgetful')) === 1, seconds(30))
    const [failed] = me.events('forgetful').filter(({ reason }) => reason === 'Unhealthy')
    expect(failed).toMatchObject({
      count: 3,
      message: "Liveness probe failed: cat: can't open '/tmp/healthy': No such file or directory",
    })
    expect(me.shell('forgetful', 'cat /tmp/healthy').code).toBe(0)
  },

  'post-start'(me) {
    const names = me.served('signed', 2)
    const pages = Array.from({ length: 30 }, () => me.page('http://signed.default/'))
    expect(new Set(pages)).toEqual(new Set(names.map((name) => `Hello from ${name}\n`)))
  },

  async 'session-affinity'(me) {
    me.ready('loyal', 3)
    const visitors = me.ready('visitor', 2)
    const answered = (visitor: Pod) => new Set(me.log(visitor).match(/(?<=^Hostname: )loyal-.+/gm))
    me.wait(minutes(1))
    for (const visitor of visitors) expect(answered(visitor).size).toBe(1)
    await me.change('  sessionAffinity: ClientIP\n', '')
    me.wait(minutes(2))
    for (const visitor of visitors) expect(answered(visitor).size).toBe(3)
  },
}
