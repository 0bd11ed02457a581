// What is selected must not depend on the names of the workloads, or on their order.
import { expect, it } from 'vitest'
import type { Pod } from '#engine/api/generated/core-v1'
import { keyOf } from '#engine/api/object'
import { writeOf } from '#engine/client/causes'
import type { IndexedObjects } from '#engine/explain/diagnosis/object-store'
import { EffectReader } from '#engine/explain/effects/effect-reader'
import { ActionGroup } from '#engine/explain/results/action-group'
import { isLoss } from '#engine/explain/results/pod-churn'
import { summarizePods } from '#engine/explain/results/pod-statements'
import { selectResultLine } from '#engine/explain/statements/select'
import { statementsOf } from '#engine/explain/statements/statement'
import type { CauseStep } from '#engine/sim/causes'
import { randomStream } from '#engine/sim/random'
import { seconds } from '#engine/sim/time'
import { isPlainObject } from '#engine/std/plain-object'
import { scenario } from '../scenario/scenario'
import { objectsOf } from '../swarm/narrator/apps'

const apps = { web: 'qweb', store: 'qstore', db: 'qdb', bare: 'qbare' }

function renamed<T>(value: T, names: Readonly<Record<string, string>>): T {
  if (typeof value === 'string')
    return value.replace(/\w+/g, (word) => (Object.hasOwn(names, word) ? names[word]! : word)) as T
  if (Array.isArray(value)) return value.map((one) => renamed(one, names)) as T
  if (!isPlainObject(value) || Object.getPrototypeOf(value) !== Object.prototype) return value
  return Object.fromEntries(
    Object.entries(value).map(([key, one]) => [key, renamed(one, names)]),
  ) as T
}

function record(line: string): readonly CauseStep[] {
  const c = scenario({ masters: 1, storage: true })
  c.boot()
  c.apply(
    objectsOf(apps)
      .map((one) => JSON.stringify(one))
      .join('\n---\n'),
  )
  c.advance(seconds(40))
  const steps: CauseStep[] = []
  c.sim.causes.subscribe((step) => steps.push(step))
  c.inject('test', () => c.cluster.type({ session: 'a', line }))
  c.advance(seconds(40))
  return steps
}

/** Returns the lead's kinds, and the kinds and figures of all statements, without their order and names. */
function selectionOf(steps: readonly CauseStep[]) {
  const reader = new EffectReader({ step: (id) => steps.find((step) => step.id === id) })
  const group = new ActionGroup(steps[0]!, { diagnosis: undefined })
  const pods = new Map<string, unknown>()
  const objects = { get: (_: string, key: string) => pods.get(key) } as IndexedObjects
  for (const step of steps) {
    const write = writeOf(step)
    const pod = (write?.after ?? write?.before) as Pod
    if (pod?.kind === 'Pod') pods.set(keyOf(pod), write?.after)
    for (const effect of reader.read(step)) {
      group.addEffect(effect, step.action, pod)
      if (isLoss(pod, effect)) group.churn.addLoss(pod, step.time)
    }
  }
  const statements = statementsOf([
    ...group.churn.losses(objects),
    ...group.churn.replacements({ micros: seconds(1) }, objects),
    ...summarizePods(group, { counted: [], diagnosis: { entries: [] }, namesToleration: false })
      .statements,
  ])
  const { headline, detail } = selectResultLine(statements)
  const figures = statements.map((one) =>
    JSON.stringify(one)
      .match(/"(kind|claims|reason)":"[a-z]\w*"|"count":\d+/g)
      ?.join(),
  )
  return { lead: [headline.statement.kind, detail?.statement.kind], figures: figures.sort() }
}

it.each([
  "kubectl delete pod -l 'app in (qweb,qdb)'",
  "kubectl delete pod -l 'app in (qweb,qstore)'",
  'kubectl delete pod --all',
])('selects the same after %s, whatever the names', (line) => {
  const steps = record(line)
  const expected = selectionOf(steps)
  const random = randomStream(1, 'renaming')
  for (let round = 0; round < 10; round++) {
    const letter = () => String.fromCharCode(random.between(97, 122))
    const names = Object.fromEntries(
      Object.values(apps).map((name) => [name, `${letter()}${name}`]),
    )
    expect(selectionOf(renamed(steps, names)), JSON.stringify(names)).toEqual(expected)
  }
})
