import { expect, it } from 'vitest'
import { randomStream } from '#engine/sim/random'
import { renderPage } from '../../../../testing/page/page'
import { startKubectl } from '../../../commands/kubectl'
import { undoLatest } from '../../../commands/undo-history'
import { setExercise } from '../../../session/teaching/spoilers'
import { labelsModel } from './labels-model'
import { readNamespace } from './namespace-input'

const app = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: nginx}]}
---
apiVersion: v1
kind: Pod
metadata: {name: stray, labels: {app: web, tier: test}}
spec: {containers: [{name: web, image: nginx}]}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
`

async function openLabels() {
  const page = await renderPage({ spec: { masters: 1, workers: 1 } })
  await page.apply(app)
  await page.advance('30s')
  await page.act(page.get('service', { name: 'web' }), 'Show labels')
  await page.shows(() => expect(page.all('labels-row')).toHaveLength(3))
  const textsIn = (parent: Element, selector: string) =>
    [...parent.querySelectorAll(selector)].map(({ textContent }) => textContent)
  const cells = () =>
    page.all('labels-row').map((row) => textsIn(row, '[data-testid=labels-cell]').join(' | '))
  return { page, cells, lit: () => textsIn(page.get('close-up'), '[data-lit]') }
}

it('takes a pod out of its ReplicaSet in two clicks, and undoes that', async () => {
  const { page, cells } = await openLabels()
  const before = ['endpoint | lacks the hash', 'endpoint | ReplicaSet owns it', 'matches | matches']
  expect(cells()).toEqual(before)

  await page.click(page.role('button', /^Change app=web of web/))
  await page.click(page.role('button', 'Remove label'))
  await page.advance('20s')
  expect(cells()).toEqual([...before, 'lacks app | lacks app'])
  expect(document.activeElement).toBe(page.get('close-up'))
  undoLatest(page.session)
  await page.wait()
  await page.advance('1m')
  expect(cells()).toEqual(before)

  await page.click(page.role('button', 'Change app=web of stray'))
  await page.fill(page.role('textbox', /^app/), 'no-')
  expect(page.role('button', 'Change label')).toHaveProperty('disabled', true)
  await page.fill(page.role('textbox', /^app/), 'debug')
  await page.press('{Enter}')
  await page.advance('5s')
  expect(cells()).toContain('app differs | app differs')

  await page.command({
    type: 'typeLine',
    session: 'test',
    line: 'kubectl scale deploy web --replicas=9',
  })
  await page.advance('1m')
  expect(page.texts('labels-row')).toHaveLength(3)
  expect(page.text('close-up')).toContain('web ×9')
})

it('lights what a typed selector finds, and no match in an exercise', async () => {
  const { page, cells, lit } = await openLabels()
  await page.fill(page.role('textbox', 'Try a selector'), 'app: web')
  expect(page.text('close-up')).toContain('Not a valid selector')
  await page.fill(page.role('textbox', 'Try a selector'), 'tier in (test)')
  expect(lit()).toEqual(['stray', 'tier=test'])
  expect(page.text('close-up')).toContain('Finds 1 pod')

  await page.apply(app.replace('{app: web, tier', '{app: wbe, tier'))
  await page.advance('5s')
  setExercise(page.owner, 0)
  await page.wait()
  expect([cells(), lit()]).toEqual([['endpoint'], []])
  expect(page.text('close-up')).not.toMatch(/wbe|Finds/)

  const input = readNamespace(page.session, 'default')
  const asked = labelsModel({ ...input, subject: undefined, hides: 'matches' })
  expect(JSON.stringify(asked.rows)).not.toMatch(/isMatch|differs|"isLit":true/)
})

it.each([1, 2, 3])('matches the pods that kubectl get -l prints, with seed %i', async (seed) => {
  const random = randomStream(seed, 'labels')
  const pick = <T>(items: readonly T[]) => items[random.below(items.length)]!
  const [keys, values] = [
    ['app', 'tier', 'job-name'],
    ['a', 'b', 'c'],
  ]
  const randomLabels = (oneIn: number) =>
    Object.fromEntries(
      keys.filter(() => random.below(oneIn) === 0).map((key) => [key, pick(values)]),
    )
  const pods = Array.from({ length: 20 }, (_, index) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: `pod-${index}`, labels: randomLabels(pick([1, 2])) },
    spec: { schedulerName: 'none', containers: [{ name: 'web', image: 'nginx' }] },
  }))
  const cases = Array.from({ length: 16 }, (_, index) => {
    const [key, some] = [pick(keys), [pick(values), pick(values)]]
    const [expression, term] = pick<readonly [object, string]>([
      [{ key, operator: 'In', values: some }, `${key} in (${some})`],
      [{ key, operator: 'NotIn', values: some }, `${key} notin (${some})`],
      [{ key, operator: 'Exists' }, key],
      [{ key, operator: 'DoesNotExist' }, `!${key}`],
    ])
    const matchLabels = randomLabels(4)
    const terms = Object.entries(matchLabels).map((label) => label.join('='))
    const selector = { matchLabels, matchExpressions: [expression] }
    const plain = { selector: { ...matchLabels, [key]: some[0] }, ports: [{ port: 80 }] }
    const [apiVersion, kind, spec] = pick([
      ['policy/v1', 'PodDisruptionBudget', { selector }],
      ['networking.k8s.io/v1', 'NetworkPolicy', { podSelector: selector }],
      ['v1', 'Service', plain],
    ] as const)
    const text =
      spec === plain
        ? Object.entries(plain.selector).map((label) => label.join('='))
        : [...terms, term]
    return {
      object: { apiVersion, kind, metadata: { name: `case-${index}` }, spec },
      text: text.join(),
    }
  })
  const page = await renderPage({ spec: { masters: 1, workers: 1 } })
  await page.apply(
    [...pods, ...cases.map(({ object }) => object)]
      .map((one) => JSON.stringify(one))
      .join('\n---\n'),
  )
  const printed = cases.map(({ text }) => {
    const lines: string[] = []
    const onLine = (line: string) => lines.push(line)
    startKubectl(page.session, ['get', 'pods', '-o', 'name', '-l', text], { onLine })
    return lines
  })
  await page.wait()
  await page.advance('10s')

  const input = readNamespace(page.session, 'default')
  for (const [index, { object, text }] of cases.entries()) {
    const subject = input.objects.find(({ metadata }) => metadata.name === object.metadata.name)
    const matching = labelsModel({ ...input, subject }).rows.filter(
      ({ cells }) => cells[0]?.isMatch,
    )
    const names = matching.flatMap((row) => row.pods.map(({ metadata }) => `pod/${metadata.name}`))
    expect(names.sort(), `${object.kind} ${text}`).toEqual(printed[index]!.sort())
  }
  expect(new Set(printed.map(({ length }) => length)).size).toBeGreaterThan(3)
})
