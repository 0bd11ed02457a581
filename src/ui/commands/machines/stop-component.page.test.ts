import { expect, it } from 'vitest'
import { managedBy } from '#engine/lab/spec/presets'
import type { ClusterSpec } from '#engine/lab/spec/spec'
import { specFromFlags } from '#hosts/command/cluster-flags'
import { web } from '../../../testing/page/manifests'
import { renderPage, type TestPage } from '../../../testing/page/page'
import {
  type ComponentId,
  componentIds,
  componentProcess,
  componentSubject,
} from '../../kinds/machine/component-catalog'
import { setExercise } from '../../session/teaching/spoilers'
import { actionsFor } from '../actions'
import { latestUndoable, undoHistoryStore, undoLatest } from '../undo-history'

const actionOf = (page: TestPage, machine: string, component: ComponentId, id: string) =>
  actionsFor(page.session, componentSubject(machine, component)).find((one) => one.id === id)

const runningOn = (page: TestPage, component: ComponentId) =>
  page.session.lab
    .get()!
    .machines.filter((one) => componentProcess(one, component)?.state === 'running')
    .map(({ id }) => id)

it('keeps a pod Pending while the scheduler is stopped on all masters, until Undo', async () => {
  const page = await renderPage({ spec: { workers: 1 } })
  actionOf(page, 'master-2', 'kube-scheduler', 'stop on all masters')!.run()
  await page.until(() => expect(runningOn(page, 'kube-scheduler')).toEqual([]))
  await page.advance('30s')
  await page.shows(() => expect(page.has('undo')).toBe(true))
  const stop = latestUndoable(page.session)!
  await page.apply(web(1, 'nginx:1.27'))
  await page.advance('2m')
  const pods = page.session.cluster.pods.all().filter((pod) => pod.metadata.namespace === 'default')
  expect(pods.map(({ spec }) => spec.nodeName)).toEqual([undefined])
  expect(actionOf(page, 'master-1', 'kube-scheduler', 'start on all masters')).toBeDefined()

  void stop.undo()
  await page.untilReady('web', 1)
  await page.click('terminal-toggle')
  await page.shows(() => expect(page.text('terminal-screen')).toContain('for host in master-1'))
  setExercise(page.owner, 0)
  expect(actionOf(page, 'master-1', 'kube-scheduler', 'stop')).toBeUndefined()
})

it.each<[string, Partial<ClusterSpec>, number]>([
  ['external etcd', { masters: 1, etcdMachines: 1, workers: 2, runtimes: ['cri-o', 'docker'] }, 10],
  ['hosted masters', { ...managedBy('gke'), masters: 1, workers: 1 }, 2],
  ['minikube', specFromFlags({ preset: 'minikube' }), 6],
])('stops and starts each component of a cluster with %s', async (_name, spec, count) => {
  const page = await renderPage({ spec })
  let stopped = 0
  for (const { id } of page.session.lab.get()!.machines) {
    for (const component of componentIds) {
      const stop = actionOf(page, id, component, 'stop')
      if (!stop) continue
      stop.run()
      await page.until(() => expect(runningOn(page, component)).not.toContain(id))
      await page.advance('30s')
      expect(actionOf(page, id, component, 'start'), `${component} on ${id}`).toBeDefined()
      expect(runningOn(page, component), `${component} on ${id}`).not.toContain(id)
      await page.click('undo')
      await page.until(() => expect(runningOn(page, component)).toContain(id))
      stopped++
    }
  }
  expect(stopped).toBe(count)
})

it('shows a Stop at once while the clock is paused, and ignores a second one', async () => {
  const page = await renderPage({ spec: { masters: 1, workers: 1 } })
  const action = (id: string) => actionOf(page, 'master-1', 'kube-scheduler', id)
  const stop = action('stop')!
  stop.run()
  stop.run()
  expect(action('start')).toBeDefined()
  expect(latestUndoable(page.session)?.undoes).toBe('start kube-scheduler on master-1')
  await page.shows(() => expect(page.text('notice')).toContain('Moved the manifest'))
  expect(action('start')).toBeDefined()
  expect(undoHistoryStore(page.session).getState().actions).toHaveLength(1)
  await page.click('undo')
  await page.shows(() => expect(page.text('notice')).toContain('back, so that'))
  expect(action('stop')).toBeDefined()
})

it('undoes a Stop that is under way, and offers Start after a reboot', async () => {
  const page = await renderPage({ spec: { workers: 1 } })
  const action = (id: string) => actionOf(page, 'master-2', 'kube-scheduler', id)
  action('stop')!.run()
  undoLatest(page.session)
  await page.until(() => expect(page.text('notice')).toContain('back, so that'))
  expect(latestUndoable(page.session)).toBeUndefined()

  action('stop')!.run()
  await page.until(() => expect(runningOn(page, 'kube-scheduler')).not.toContain('master-2'))
  await page.command({ type: 'restart', machine: 'master-2' }, { type: 'advance', by: '1m' })
  action('start')!.run()
  await page.until(() => expect(runningOn(page, 'kube-scheduler')).toContain('master-2'))
})
