import { expect } from 'vitest'
import { isReady } from '../../api/machinery/conditions'
import { DEPLOYMENTS } from '../../api/resources'
import { type Micros, seconds } from '../../sim/time'
import { availablePods, imageOf, isRolledOut } from '../scenario/queries'
import { type Learner, nameOf } from './learner'
import type { Promises } from './promise'

const deploymentOf = (me: Learner, name: string) => me.get(DEPLOYMENTS, name)

/**
 * The example's `minReadySeconds` less one, because the time at which a pod became ready is stored
 * in whole seconds.
 */
const minReady = seconds(14)

/** Returns the output of `nginx -v` in each pod of an app. */
const versions = (me: Learner, app: string) =>
  me.ready(app, me.pods(app).length).map((pod) => me.exec(pod, ['nginx', '-v']).errors)

export const rollouts: Promises = {
  async rollout(me) {
    me.served('shop', 6)
    const held = me.c.always(
      'five pods are available',
      () => availablePods(me.c, 'shop').length >= 5,
    )
    await me.change('nginx:1.27', 'nginx:1.28')
    me.until('the rollout is complete', () => isRolledOut(deploymentOf(me, 'shop')))
    held()
    me.until('the old pods are deleted', () => me.pods('shop').length === 6)
    for (const version of versions(me, 'shop'))
      expect(version).toMatch(/^nginx version: nginx\/1\.28\./)
  },

  async 'bad-rollout'(me) {
    const old = me.served('careful', 3)
    await me.change('nginx:1.27', 'nginx:no-such-tag')
    const conditions = () => deploymentOf(me, 'careful').status.conditions ?? []
    me.until('the progress deadline is exceeded', () => {
      return conditions().some(({ reason }) => reason === 'ProgressDeadlineExceeded')
    })
    expect([...me.c.responsesByPod('http://careful.default/', 30).keys()].sort()).toEqual(
      old.map((name) => `default/${name}`).toSorted(),
    )
    await me.change('nginx:no-such-tag', 'nginx:1.27')
    me.until('the rollback is complete', () => isRolledOut(deploymentOf(me, 'careful')))
    expect(me.ready('careful', 3).map(nameOf)).toEqual(old.toSorted())
  },

  async recreate(me) {
    me.ready('single', 3)
    const held = me.c.always('old and new pods never run together', () => {
      const live = me.pods('single').filter(({ status }) => status.phase !== 'Succeeded')
      return new Set(live.map(imageOf)).size <= 1
    })
    await me.change('nginx:1.27', 'nginx:1.28')
    me.until(
      'no pod is running',
      () => !me.pods('single').some(({ status }) => status.phase === 'Running'),
    )
    me.ready('single', 3)
    held()
    for (const version of versions(me, 'single')) expect(version).toContain('nginx/1.28.')
  },

  async 'min-ready'(me) {
    me.until(
      'three replicas are available',
      () => deploymentOf(me, 'patient').status.availableReplicas === 3,
    )
    await me.change('nginx:1.27', 'nginx:1.28')
    const since = new Map<string, Micros>()
    const left = new Set<string>()
    me.until('the rollout is complete', () => {
      for (const pod of me.pods('patient')) {
        const name = nameOf(pod)
        const isNew = imageOf(pod) === 'nginx:1.28'
        if (isNew && isReady(pod) && !since.has(name)) since.set(name, me.c.now)
        if (isNew || !pod.metadata.deletionTimestamp || left.has(name)) continue
        left.add(name)
        const long = [...since.values()].filter((at) => me.c.now - at >= minReady)
        expect(long.length, `${name} was deleted too early`).toBeGreaterThanOrEqual(left.size)
      }
      return isRolledOut(deploymentOf(me, 'patient'))
    })
    expect(left.size).toBe(3)
  },

  async 'blue-green'(me) {
    const colours = () =>
      new Set(
        [...me.c.responsesByPod('http://stage.default/', 30).keys()].map(
          (pod) => pod.split('-')[1],
        ),
      )
    me.ready('stage', 6)
    me.served('stage', 3)
    expect(colours()).toEqual(new Set(['blue']))
    await me.change(/track: blue\n {2}ports/, 'track: green\n  ports')
    me.until(
      'green takes over',
      () => me.endpoints('stage').every((name) => name.includes('green')),
      seconds(2),
    )
    me.served('stage', 3)
    expect(colours()).toEqual(new Set(['green']))
  },

  canary(me) {
    me.served('mine', 5)
    const requests = 200
    const by = me.c.responsesByPod('http://mine.default/', requests)
    const canary = [...by].find(([pod]) => pod.includes('canary'))?.[1] ?? 0
    expect(canary / requests).toBeGreaterThan(0.12)
    expect(canary / requests).toBeLessThan(0.28)
  },
}
