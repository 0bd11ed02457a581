import { expect, it } from 'vitest'
import type { Event } from '../../api/generated/core-v1'
import type { KubeObject } from '../../api/object'
import type { StoryRequest } from '../../lab/explanations/story'
import { referenceTo } from './inferred-step'
import { InferredStories } from './inferred-stories'
import { at, eventOf, objectOf, podOf, stamp, workloadOf } from './observed-fixture'

interface Cluster {
  readonly objects: readonly KubeObject[]
  readonly events?: readonly Event[]
  /** The present second. */
  readonly now: number
}

function ask(question: StoryRequest['question'], subject: KubeObject, cluster: Cluster) {
  const { objects, events = [], now } = cluster
  const stories = new InferredStories({
    observations: () => ({ objects, events, writes: [] }),
    step: () => undefined,
    now: () => at(now),
  })
  const type = question === 'why' ? 'objectState' : 'object'
  const story = stories.story({ question, anchor: { type, object: referenceTo(subject) } })
  return { ...story, rows: story?.rows.map(({ actor, text }) => `${actor} ${text}`) }
}

const managedFields = [{ manager: 'helm', operation: 'Update', time: stamp(0) }]
const web = workloadOf('Deployment', 'web', { replicas: 2, metadata: { managedFields } })
const set = workloadOf('ReplicaSet', 'web-set', { replicas: 2, owner: web })

function readyPod(name: string, created: number): KubeObject {
  const condition = (type: string) => ({ type, status: 'True', lastTransitionTime: stamp(created) })
  const conditions = [condition('Ready'), condition('PodScheduled')]
  return podOf(name, { owner: set, created, status: { conditions } })
}

const [original, late] = [readyPod('web-a', 0), readyPod('web-b', 7200)]
const old: Cluster = { objects: [late, original, set, web], now: 20_000 }

it('orders the steps of one second by their causes, and leaves out a pod that nothing explains', () => {
  expect(ask('follow', web, old).rows).toEqual([
    'A client (helm) created Deployment web.',
    'Deployment controller created ReplicaSet web-set.',
    'ReplicaSet controller created pod web-a.',
    'Scheduler bound pod web-a to node-a.',
    'Kubelet on node-a reported pod web-a as ready.',
  ])
})

it("explains an object's creation with the steps before and after it", () => {
  const { rows, anchorIndex } = ask('explain', set, old)
  expect(rows).toEqual(ask('follow', web, old).rows)
  expect(anchorIndex).toBe(1)
})

it('leads through the owners where the Events have expired, and reports the missing link', () => {
  const { rows, caveats } = ask('why', late, old)
  expect(rows?.[0]).toBe('A client (helm) created Deployment web.')
  expect(caveats).toEqual([
    'No trace shows why pod web-b was created at that time.',
    'Events expire, after an hour by default, so steps may be missing.',
  ])
})

it('reports an owner that the page lacks', () => {
  expect(ask('why', original, { objects: [original], now: 1 }).caveats).toEqual([
    "The owner of pod web-a, ReplicaSet web-set, isn't visible to this page.",
  ])
})

it.each([
  ['from 1 to 2', 'from 1 to 2'],
  ['to 2 from 1', 'from 1 to 2'],
  ['to 2', 'to 2'],
])('starts at a resize whose change left no time, from the message "%s"', (message, range) => {
  const events = [
    eventOf(web, 7200, {
      reason: 'ScalingReplicaSet',
      message: `Scaled up replica set web-set ${message}`,
    }),
  ]
  expect(ask('follow', web, { ...old, events }).rows?.slice(0, 2)).toEqual([
    `Deployment controller scaled ReplicaSet web-set up ${range}.`,
    'ReplicaSet controller created pod web-b.',
  ])
})

it("names an Event's reporting component, and ignores the Events of an earlier object of that name", () => {
  const site = objectOf('Website', 'blog', { status: { conditions: 'any shape' } })
  const fields = {
    reason: 'Synced',
    message: 'All is well.',
    reportingComponent: 'website-operator',
  }
  const predecessor = objectOf('Website', 'blog', { metadata: { uid: 'other' } })
  const events = [eventOf(site, 1, fields), eventOf(predecessor, 2, { reason: 'Lost' })]
  expect(ask('why', site, { objects: [site], events, now: 5 }).rows).toEqual([
    'A client created Website blog.',
    'Website operator reported Synced for Website blog: “All is well.”',
  ])
})

it('ends at a cycle of owner references', () => {
  const first = objectOf('ConfigMap', 'a', { owner: objectOf('ConfigMap', 'b') })
  const cluster = { objects: [first, objectOf('ConfigMap', 'b', { owner: first })], now: 1 }
  expect(ask('why', first, cluster).rows).toHaveLength(2)
  expect(ask('follow', first, cluster).rows).toHaveLength(2)
})
