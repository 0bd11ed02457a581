import { expect } from 'vitest'
import type { Pod } from '../../api/generated/core-v1'
import { isReady } from '../../api/machinery/conditions'
import { NODES, SERVICES } from '../../api/resources'
import { minutes, seconds } from '../../sim/time'
import { restartCount } from './container-state'
import type { ExampleChecks } from './example-checks'
import { nameOf } from './learner'

export const services: ExampleChecks = {
  'node-port'(learner) {
    learner.waitForEndpoints('shown', 2)
    const nodes = learner.scenario.list(NODES)
    expect(nodes).toHaveLength(4)
    for (const { status } of nodes) {
      const address = status.addresses?.find(({ type }) => type === 'InternalIP')?.address
      expect(learner.fetchBody(`http://${address}:30080/`)).toContain('Welcome to nginx!')
    }
  },

  headless(learner) {
    const pods = learner.waitForReady('peers', 3)
    learner.waitForEndpoints('peers', 3)
    expect(learner.row(SERVICES, 'peers')['CLUSTER-IP']).toBe('None')
    const resolved = learner
      .outputOf(pods[0]!, 'getent ahostsv4 peers')
      .match(/^\S+(?= +STREAM )/gm)
    expect(resolved?.toSorted()).toEqual(pods.map(({ status }) => status.podIP).toSorted())
  },

  'network-policy'(learner) {
    learner.waitForReady('vault')
    const [friend] = learner.waitForReady('friend')
    const [guest] = learner.waitForReady('guest')
    learner.wait(minutes(1))
    expect(learner.log(friend!)).toContain('Welcome to nginx!')
    expect(learner.log(guest!)).not.toContain('Welcome to nginx!')
    expect(learner.log(guest!)).toContain('wget: download timed out')
  },

  async 'wrong-selector'(learner) {
    learner.waitForReady('store', 2)
    expect(learner.fetch('http://store.default/').status).toBe(0)
    await learner.editManifest('app: shop', 'app: store')
    learner.waitForEndpoints('store', 2)
    expect(learner.fetchBody('http://store.default/')).toContain('Welcome to nginx!')
  },

  'not-ready'(learner) {
    const running = () => learner.pods('shy').filter(({ status }) => status.phase === 'Running')
    learner.until('both pods run', () => running().length === 2)
    learner.wait(minutes(1))
    expect(running().filter(isReady)).toEqual([])
    expect(learner.eventLog('shy-')).toContain(
      'Unhealthy: Readiness probe failed: HTTP probe failed with statuscode: 404',
    )
    expect(learner.fetch('http://shy.default/').status).toBe(0)
    expect(learner.fetchBody(`http://${running()[0]?.status.podIP}/`)).toContain(
      'Welcome to nginx!',
    )
  },

  liveness(learner) {
    learner.until('the pod runs', () => learner.pods('ailing')[0]?.status.phase === 'Running')
    const [pod] = learner.pods('ailing')
    const healthUrl = `http://${pod?.status.podIP}:8080/healthz`
    learner.wait(seconds(8))
    expect(learner.fetch(healthUrl)).toMatchObject({ status: 200, body: 'ok' })
    learner.wait(seconds(3))
    expect(learner.fetch(healthUrl)).toMatchObject({
      status: 500,
      body: expect.stringMatching(/^error: 1/),
    })
    expect(restartCount(learner.pods('ailing')[0])).toBe(0)
    learner.until(
      'the container restarts',
      () => restartCount(learner.pods('ailing')[0]) === 1,
      seconds(45),
    )
    const podEvents = learner.events(nameOf(pod!))
    const failed = podEvents.find(({ reason }) => reason === 'Unhealthy')
    expect(failed).toMatchObject({
      count: 3,
      message: 'Liveness probe failed: HTTP probe failed with statuscode: 500',
    })
    expect(learner.eventLog('ailing-')).toContain(
      'Killing: Container server failed liveness probe, will be restarted',
    )
    learner.wait(seconds(1))
    expect(learner.fetch(healthUrl).status).toBe(200)
  },

  startup(learner) {
    const [pod] = learner.waitForReady('slow-start')
    const [server] = pod!.status.containerStatuses!
    const startedAt = Date.parse(server?.state?.running?.startedAt ?? '')
    const readyAt = /^(\S+) .*: ready for connections/m.exec(learner.log(pod!))?.[1]
    expect((Date.parse(readyAt ?? '') - startedAt) / 1000).toBeCloseTo(8, 0)
    learner.wait(minutes(2))
    expect(learner.outputOf(pod!, 'mysql -N -e "SELECT 6 * 7"')).toBe('42\n')
    expect(restartCount(learner.pods('slow-start')[0])).toBe(0)
    expect(learner.eventLog('slow-start-')).not.toContain('Liveness probe failed')
  },

  impatient(learner) {
    for (const time of [1, 2]) {
      learner.until(`restart ${time}`, () => restartCount(learner.pods('impatient')[0]) === time)
      const previousLog = learner.log(learner.pods('impatient')[0]!, '', { previous: 'true' })
      expect(previousLog).toContain('Initializing database files')
      expect(previousLog).not.toContain('ready for connections')
    }
  },
  'exec-probe'(learner) {
    learner.until('the pod runs', () => learner.pod('forgetful')?.status.phase === 'Running')
    learner.wait(seconds(28))
    expect(learner.shell('forgetful', 'cat /tmp/healthy').code).toBe(0)
    expect(learner.eventLog('forgetful')).not.toContain('Unhealthy')
    learner.until(
      'the container restarts',
      () => restartCount(learner.pod('forgetful')) === 1,
      seconds(30),
    )
    const [failed] = learner.events('forgetful').filter(({ reason }) => reason === 'Unhealthy')
    expect(failed).toMatchObject({
      count: 3,
      message: "Liveness probe failed: cat: can't open '/tmp/healthy': No such file or directory\n",
    })
    expect(learner.shell('forgetful', 'cat /tmp/healthy').code).toBe(0)
  },

  'post-start'(learner) {
    const names = learner.waitForEndpoints('signed', 2)
    const pages = Array.from({ length: 30 }, () => learner.fetchBody('http://signed.default/'))
    expect(new Set(pages)).toEqual(new Set(names.map((name) => `Hello from ${name}\n`)))
  },

  async 'session-affinity'(learner) {
    learner.waitForReady('loyal', 3)
    const visitors = learner.waitForReady('visitor', 2)
    const responders = (visitor: Pod) =>
      new Set(learner.log(visitor).match(/(?<=^Hostname: )loyal-.+/gm))
    learner.wait(minutes(1))
    for (const visitor of visitors) expect(responders(visitor).size).toBe(1)
    await learner.editManifest('  sessionAffinity: ClientIP\n', '')
    learner.wait(minutes(2))
    for (const visitor of visitors) expect(responders(visitor).size).toBe(3)
  },
}
