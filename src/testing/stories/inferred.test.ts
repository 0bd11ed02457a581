// Compares what an attached page infers from a simulated cluster's API with that cluster's record.
import { beforeAll, describe, expect, it } from 'vitest'
import type { Pod } from '#engine/api/generated/core-v1'
import { stepObject } from '#engine/client/causes'
import { unknownActor } from '#engine/explain/captions/narrator'
import type { LabCommand } from '#engine/lab/commands/commands'
import type { StepSummary, StoryAnchor, StoryRequest } from '#engine/lab/explanations/story'
import { isSystemNamespace } from '#engine/lab/spec/system-namespaces'
import { type Micros, seconds } from '#engine/sim/time'
import { podsOf } from '../scenario/queries'
import { AttachedObserver } from './observer'
import { StoryRunner } from './story-runner'

let runner: StoryRunner
let observer: AttachedObserver

const manifest = (name: string) => `
apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name} }
spec:
  replicas: 2
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} } }
    spec:
      containers: [{ name: nginx, image: 'nginx:1.27' }]
      tolerations:
        - { key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 10 }
`

beforeAll(() => {
  runner = new StoryRunner({ masters: 1, workers: 2 })
  observer = new AttachedObserver(runner.scenario)
})

/** Performs an input. Returns its anchor in the record, and the observer's captions about it. */
function enter(input: string | LabCommand, duration: Micros = seconds(10)) {
  const { scenario } = runner
  const known = observer.captions().length
  const anchor: StoryAnchor = { type: 'input', since: scenario.now }
  if (typeof input !== 'string') scenario.perform(input)
  else scenario.inject('lab.command', () => scenario.cluster.type({ session: 'a', line: input }))
  scenario.advance(duration)
  const captions = observer.captions().slice(known)
  const first: StoryAnchor = { type: 'step', id: captions[0]?.step ?? 0 }
  return { anchor, first, texts: captions.map(({ text }) => text) }
}

/** Returns the inferred steps for which `recorded` has no step of that actor, object and time. */
function contradictions(inferred: readonly StepSummary[], recorded: readonly StepSummary[]) {
  const epoch = runner.scenario.sim.epochMs * 1000
  // The record names the client of a removal, not the API server. Its Follow omits system namespaces.
  return inferred
    .filter(({ verb, object }) => verb !== 'remove' && !isSystemNamespace(object.namespace))
    .filter(
      ({ actor, object, time }) =>
        !recorded.some(
          (step) =>
            step.actor === (actor === unknownActor ? 'user' : actor) &&
            step.object.kind === object.kind &&
            step.object.name === object.name &&
            Math.abs(epoch + step.time - time) <= seconds(2),
        ),
    )
}

/** Expects that every inferred step is among those that the record traces to the same input. */
function expectAgreement(
  from: AttachedObserver,
  request: StoryRequest,
  input: StoryAnchor,
): readonly StepSummary[] {
  const inferred = from.stories.steps(request) ?? []
  const recorded = runner.stories.steps({ question: 'follow', anchor: input }) ?? []
  expect(inferred.length).toBeGreaterThan(2)
  expect(contradictions(inferred, recorded)).toEqual([])
  return inferred
}

const follow = (anchor: StoryAnchor): StoryRequest => ({ question: 'follow', anchor })
const whyState = (pod: Pod): StoryRequest => ({
  question: 'why',
  anchor: { type: 'objectState', object: stepObject('Pod', pod) },
})
const web: StoryAnchor = {
  type: 'object',
  object: { kind: 'Deployment', namespace: 'default', name: 'web' },
}
const countPods = (steps: readonly StepSummary[], verb: string) =>
  steps.filter((step) => step.verb === verb && step.object.kind === 'Pod').length

describe('an observer of the API', () => {
  it('follows a creation and a resize, and names their field managers', () => {
    runner.scenario.perform({ type: 'writeFile', path: 'web.yaml', text: manifest('web') })
    const created = enter('kubectl create -f web.yaml')
    expect(created.texts).toEqual([
      'Deployment web was created (field manager kubectl-create).',
      'web runs nginx:1.27 in 2 pods.',
    ])
    const lagging = new AttachedObserver(runner.scenario, seconds(40))
    const scaled = enter('kubectl scale deployment web --replicas 4')
    expect(scaled.texts[0]).toBe('web was scaled up from 2 to 4 pods (field manager kubectl).')
    for (const { first, anchor } of [created, scaled]) {
      expect(countPods(expectAgreement(observer, follow(first), anchor), 'create')).toBe(2)
    }
    for (const other of [new AttachedObserver(runner.scenario), lagging]) {
      expect(countPods(expectAgreement(other, follow(web), scaled.anchor), 'create')).toBe(2)
    }
  })

  it('follows a rollout, whether or not it watched it, and reports no lost pods', () => {
    const { first, anchor, texts } = enter('kubectl set image deployment/web nginx=nginx:1.28')
    expect(texts).toEqual([
      'The image of web was set to nginx:1.28 (field manager kubectl-set).',
      'web runs nginx:1.28 in 4 pods.',
    ])
    const watched = expectAgreement(observer, follow(first), anchor)
    expect([countPods(watched, 'create'), countPods(watched, 'delete')]).toEqual([4, 4])
    const late = new AttachedObserver(runner.scenario)
    expect(late.captions()).toEqual([])
    expect(countPods(expectAgreement(late, follow(web), anchor), 'create')).toBe(4)
  })

  it('traces a replacement to the deleted pod, and not to the rollout', () => {
    const { name } = podsOf(runner.scenario, 'web')[0]!.metadata
    const { anchor, texts } = enter(`kubectl delete pod ${name}`)
    expect(texts).toEqual([
      expect.stringMatching(/ was deleted\.$/),
      expect.stringContaining('was replaced on'),
    ])
    const [cause] = expectAgreement(observer, whyState(runner.newest('Pod')), anchor)
    expect(cause).toMatchObject({ verb: 'delete', object: { name } })
  })

  it("traces a replacement to its predecessor's Node", () => {
    const { first, anchor, texts } = enter({ type: 'powerOff', machine: 'worker-2' }, seconds(80))
    expect(texts[0]).toBe('worker-2 has sent no heartbeat, so it is NotReady.')
    expect(texts.at(-1)).toContain('replaced on worker-1')
    expect(countPods(expectAgreement(observer, follow(first), anchor), 'create')).toBeGreaterThan(0)
    for (const from of [observer, new AttachedObserver(runner.scenario)]) {
      const [cause] = expectAgreement(from, whyState(runner.newest('Pod')), anchor)
      expect(cause).toMatchObject({ verb: 'notReady', object: { name: 'worker-2' } })
    }
  })

  it("explains a stuck rollout with the kubelet's own message", () => {
    const { anchor, texts } = enter('kubectl set image deployment/web nginx=nginx:1.99')
    expect(texts[1]).toContain('The registry has no image nginx:1.99.')
    const request: StoryRequest = {
      question: 'why',
      anchor: { ...web, type: 'objectState' } as StoryAnchor,
    }
    expectAgreement(observer, request, anchor)
    const rows = observer.stories.story(request)?.rows ?? []
    const failure = rows.find(({ text }) => text.includes('reported Failed'))
    expect(observer.stories.details(failure?.step ?? 0)?.evidence?.[0]).toEqual({
      source: expect.stringContaining('Event Failed from kubelet'),
      text: expect.stringContaining('not found'),
    })
  })
})
