import { expect } from 'vitest'
import { isReady } from '../../api/machinery/conditions'
import { DEPLOYMENTS, SERVICES } from '../../api/resources'
import { type Micros, seconds } from '../../sim/time'
import { availablePods, imageOf, isRolledOut } from '../scenario/queries'
import type { ExampleChecks } from './example-checks'
import { type Learner, nameOf } from './learner'

const deploymentOf = (learner: Learner, name: string) => learner.get(DEPLOYMENTS, name)

/**
 * One second less than the example Deployment's `minReadySeconds`, because the time at which a pod
 * became ready is stored in whole seconds.
 */
const minReady = seconds(14)

/** Returns the output of `nginx -v` in each pod of an app. */
const versions = (learner: Learner, app: string) =>
  learner
    .waitForReady(app, learner.pods(app).length)
    .map((pod) => learner.exec(pod, ['nginx', '-v']).errors)

export const rollouts: ExampleChecks = {
  async rollout(learner) {
    learner.waitForEndpoints('shop', 6)
    const endInvariant = learner.scenario.always(
      'five pods are available',
      () => availablePods(learner.scenario, 'shop').length >= 5,
    )
    await learner.editManifest('nginx:1.27', 'nginx:1.28')
    learner.until('the rollout is complete', () => isRolledOut(deploymentOf(learner, 'shop')))
    endInvariant()
    learner.until('the old pods are deleted', () => learner.pods('shop').length === 6)
    for (const version of versions(learner, 'shop'))
      expect(version).toMatch(/^nginx version: nginx\/1\.28\./)
  },

  async 'bad-rollout'(learner) {
    const old = learner.waitForEndpoints('careful', 3)
    await learner.editManifest('nginx:1.27', 'nginx:no-such-tag')
    const conditions = () => deploymentOf(learner, 'careful').status.conditions ?? []
    learner.until('the progress deadline is exceeded', () => {
      return conditions().some(({ reason }) => reason === 'ProgressDeadlineExceeded')
    })
    expect(
      [...learner.scenario.responsesByPod('http://careful.default/', 30).keys()].sort(),
    ).toEqual(old.map((name) => `default/${name}`).toSorted())
    await learner.editManifest('nginx:no-such-tag', 'nginx:1.27')
    learner.until('the rollback is complete', () => isRolledOut(deploymentOf(learner, 'careful')))
    expect(learner.waitForReady('careful', 3).map(nameOf)).toEqual(old.toSorted())
  },

  async recreate(learner) {
    learner.waitForReady('single', 3)
    const endInvariant = learner.scenario.always('old and new pods never run together', () => {
      const live = learner.pods('single').filter(({ status }) => status.phase !== 'Succeeded')
      return new Set(live.map(imageOf)).size <= 1
    })
    await learner.editManifest('nginx:1.27', 'nginx:1.28')
    learner.until(
      'no pod is running',
      () => !learner.pods('single').some(({ status }) => status.phase === 'Running'),
    )
    learner.waitForReady('single', 3)
    endInvariant()
    for (const version of versions(learner, 'single')) expect(version).toContain('nginx/1.28.')
  },

  async 'min-ready'(learner) {
    learner.until(
      'three replicas are available',
      () => deploymentOf(learner, 'patient').status.availableReplicas === 3,
    )
    await learner.editManifest('nginx:1.27', 'nginx:1.28')
    const readySince = new Map<string, Micros>()
    const terminatedPods = new Set<string>()
    learner.until('the rollout is complete', () => {
      for (const pod of learner.pods('patient')) {
        const name = nameOf(pod)
        const isNew = imageOf(pod) === 'nginx:1.28'
        if (isNew && isReady(pod) && !readySince.has(name))
          readySince.set(name, learner.scenario.now)
        if (isNew || !pod.metadata.deletionTimestamp || terminatedPods.has(name)) continue
        terminatedPods.add(name)
        const availableTimes = [...readySince.values()].filter(
          (at) => learner.scenario.now - at >= minReady,
        )
        expect(availableTimes.length, `${name} was deleted too early`).toBeGreaterThanOrEqual(
          terminatedPods.size,
        )
      }
      return isRolledOut(deploymentOf(learner, 'patient'))
    })
    expect(terminatedPods.size).toBe(3)
  },

  async 'blue-green'(learner) {
    const colors = () =>
      new Set(
        [...learner.scenario.responsesByPod('http://stage.default/', 30).keys()].map(
          (pod) => pod.split('-')[1],
        ),
      )
    learner.waitForReady('stage', 6)
    learner.waitForEndpoints('stage', 3)
    expect(colors()).toEqual(new Set(['blue']))
    await learner.editManifest(/track: blue\n {2}ports/, 'track: green\n  ports')
    learner.until(
      'green takes over',
      () => learner.endpoints('stage').every((name) => name.includes('green')),
      seconds(2),
    )
    learner.waitForEndpoints('stage', 3)
    expect(colors()).toEqual(new Set(['green']))
  },

  canary(learner) {
    learner.waitForEndpoints('mine', 5)
    const requests = 200
    const port = learner.scenario.get(SERVICES, 'default/mine')?.spec.ports?.[0]?.nodePort
    const url = `http://any-worker:${port}/`
    const responsesByPod = learner.scenario.responsesByPod(url, requests, 'internet')
    const canary = [...responsesByPod].find(([pod]) => pod.includes('canary'))?.[1] ?? 0
    expect(canary / requests).toBeGreaterThan(0.12)
    expect(canary / requests).toBeLessThan(0.28)
  },
}
