import { describe, expect, it } from 'vitest'
import { controllerFixture } from '../../../../testing/fixtures/controller-fixture'
import type { ControllerRevision, DaemonSet } from '../../../api/generated/apps-v1'
import type { Node, Pod, PodSpec } from '../../../api/generated/core-v1'
import { CONTROLLERREVISIONS, DAEMONSETS, PODS, RESOURCEQUOTAS } from '../../../api/resources'
import { seconds } from '../../../sim/time'
import { type DaemonView, daemonStatus, hashLabel, isSettled, planPlacement } from './plan'
import { planRollingUpdate } from './rolling-update'
import { SettledNodeTracker } from './settled-nodes'

/**
 * Builds a DaemonSet's nodes and pods from one string per node. `o` is an available old pod and `n`
 * an available new pod; `O` and `N` are unavailable.
 */
function view(rollingUpdate: object, ...nodes: string[]): DaemonView {
  const pods = new Map<string, Pod[]>()
  for (const [i, letters] of nodes.entries()) {
    const podsOnNode = [...letters].map((letter, index) => {
      const isReady = letter === letter.toLowerCase() ? 'True' : 'False'
      const conditions = [
        { type: 'Ready', status: isReady, lastTransitionTime: '2026-01-01T00:00:00Z' },
      ]
      const labels = { [hashLabel]: letter.toLowerCase() === 'n' ? 'new' : 'old' }
      const creationTimestamp = `2026-01-01T00:00:0${index}Z`
      const metadata = { name: `${letter}${i}`, labels, creationTimestamp }
      return { metadata, spec: { nodeName: `n${i}` }, status: { phase: 'Running', conditions } }
    })
    if (podsOnNode.length > 0) pods.set(`n${i}`, podsOnNode as unknown as Pod[])
  }
  return {
    ds: {
      metadata: { name: 'd' },
      spec: { updateStrategy: { type: 'RollingUpdate', rollingUpdate } },
    } as unknown as DaemonSet,
    spec: {} as PodSpec,
    settled: { pods: 0, ready: 0 },
    nodes: nodes.map((_, i) => ({ metadata: { name: `n${i}` }, spec: {} }) as Node),
    pods,
    hash: 'new',
    wall: Date.UTC(2027, 0, 1) * 1000,
  }
}

describe('planRollingUpdate (CM5)', () => {
  it.each([
    [{ maxUnavailable: 1 }, ['o', 'o', 'o'], ['o0']],
    [{ maxUnavailable: 2 }, ['o', 'o', 'o'], ['o0', 'o1']],
    [{ maxUnavailable: '50%' }, ['o', 'o', 'o'], ['o0', 'o1']],
    [{ maxUnavailable: 1 }, ['N', 'o', 'o'], []],
    [{ maxUnavailable: 1 }, ['', 'o', 'o'], []],
    [{ maxUnavailable: 1 }, ['O', 'o', 'o'], ['O0']],
    [{ maxUnavailable: 2 }, ['O', 'o', 'o'], ['O0', 'o1']],
  ])('%j with %j deletes %j', (bounds, nodes, removed) => {
    const plan = planRollingUpdate(view(bounds, ...nodes))
    expect(plan.remove.map(({ metadata }) => metadata.name)).toEqual(removed)
    expect(plan.create).toEqual([])
  })

  it.each([
    [['o', 'o', 'o'], [], ['n0']],
    [['oN', 'o', 'o'], [], []],
    [['on', 'o', 'o'], ['o0'], ['n1']],
    [['O', 'o', 'o'], [], ['n0', 'n1']],
  ])('maxSurge 1 with %j deletes %j and creates pods on %j', (nodes, removed, started) => {
    const plan = planRollingUpdate(view({ maxSurge: 1, maxUnavailable: 0 }, ...nodes))
    expect(plan.remove.map(({ metadata }) => metadata.name)).toEqual(removed)
    expect(plan.create).toEqual(started)
  })

  it('keeps both pods on a node only while the old pod is ready and the new pod is not', () => {
    const removed = (surge: boolean, node: string) =>
      planPlacement(view({}, node), surge).remove.map(({ metadata }) => metadata.name)
    expect(removed(true, 'oN')).toEqual([])
    expect(removed(true, 'on')).toEqual(['o0'])
    expect(removed(true, 'ON')).toEqual(['O0'])
    expect(removed(false, 'oN')).toEqual(['N0'])
  })
})

/**
 * Returns the `DaemonView` as the controller would build it: nodes that need no work are left out,
 * and only their pod counts remain.
 */
function withoutSettled(all: DaemonView): DaemonView {
  const tracker = new SettledNodeTracker('', [])
  const pods = new Map(all.pods)
  const nodes = all.nodes.filter((node) => {
    const { name } = node.metadata
    const [first, second] = pods.get(name) ?? []
    if (second || !isSettled(all, node, first)) return true
    tracker.markSettled(name, first)
    pods.delete(name)
    return false
  })
  return { ...all, settled: { pods: tracker.pods, ready: tracker.ready }, nodes, pods }
}

it('gives the same plans and status whether or not settled nodes are skipped', () => {
  const kinds = ['', 'o', 'O', 'n', 'N', 'on', 'oN', 'nN']
  const bounds = [{ maxUnavailable: 2 }, { maxSurge: 2, maxUnavailable: 0 }]
  for (let at = 0; at < kinds.length ** 3; at++) {
    const letters = [1, 8, 64].map((divisor) => kinds[Math.floor(at / divisor) % 8] as string)
    const all = view(bounds[at % 2] as object, ...letters)
    const reduced = withoutSettled(all)
    const surge = at % 2 === 1
    expect(planPlacement(reduced, surge), letters.join()).toEqual(planPlacement(all, surge))
    expect(planRollingUpdate(reduced), letters.join()).toEqual(planRollingUpdate(all))
    expect(daemonStatus(reduced, true), letters.join()).toEqual(daemonStatus(all, true))
  }
})

it('keeps each old pod until the new pod on its node is ready', () => {
  const c = controllerFixture()
  const labels = { app: 'x' }
  const template = { metadata: { labels }, spec: { containers: [{ name: 'c', image: 'a:1' }] } }
  const rollingUpdate = { maxSurge: 1, maxUnavailable: 0 }
  const updateStrategy = { type: 'RollingUpdate', rollingUpdate }
  c.create(DAEMONSETS, 'd', { selector: { matchLabels: labels }, template, updateStrategy })
  c.until(() => c.get(DAEMONSETS, 'd').status.numberReady === 3)
  // Wait a second so that the new pod gets a later creationTimestamp: the DaemonSet's status counts
  // only the oldest pod on each node.
  c.advance(seconds(1))
  c.patch(DAEMONSETS, 'd', { template: { metadata: { labels: { broken: '' } } } })
  c.advance(seconds(60))
  expect(c.get(DAEMONSETS, 'd').status.numberAvailable).toBe(3)
  expect(c.list(PODS)).toHaveLength(4)
  c.patch(DAEMONSETS, 'd', { template: { metadata: { labels: { broken: null } } } })
  c.until(() => c.get(DAEMONSETS, 'd').status.updatedNumberScheduled === 3)
  c.until(() => c.list(PODS).length === 3)
  const data = c.list(CONTROLLERREVISIONS).map((r: ControllerRevision) => JSON.stringify(r.data))
  expect(data[0]).toMatch(
    /^{"spec":{"template":{"\$patch":"replace","metadata":{.*},"spec":{"containers":\[{"image"/,
  )
})

it('updates observedGeneration even if the API server rejects new pods', () => {
  const c = controllerFixture()
  const labels = { app: 'x' }
  const template = { metadata: { labels }, spec: { containers: [{ name: 'c', image: 'a:1' }] } }
  c.create(DAEMONSETS, 'd', { selector: { matchLabels: labels }, template })
  c.until(() => c.get(DAEMONSETS, 'd').status.numberReady === 3)
  c.create(RESOURCEQUOTAS, 'q', { hard: { pods: '0' } })
  c.until(() => c.get(RESOURCEQUOTAS, 'q').status?.used !== undefined)
  c.patch(DAEMONSETS, 'd', { template: { spec: { containers: [{ name: 'c', image: 'a:2' }] } } })
  c.until(() => c.get(DAEMONSETS, 'd').status.observedGeneration === 2)
  c.until(() => c.get(DAEMONSETS, 'd').status.numberUnavailable === 1)
  expect(c.events('d').at(-1)).toMatch(/exceeded quota: q/)
})
