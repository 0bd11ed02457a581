import indexUrl from 'virtual:search-index'
import { expect, it } from 'vitest'
import { loadedLessons } from '../../../testing/courses/lesson-texts'
import { parseValidLesson } from '../../../testing/stored/student'
import { phrasedSubjects, phrasingsIn } from '../../../tools/plugins/search-index-plugin'
import { findLesson } from '../catalog'
import { findExample } from '../examples/catalog'
import type { Text } from '../format/lesson'
import { plainText } from '../format/plain-text'
import { terms } from '../terms/terms'
import { AnswerSearch } from './answer-search'

const search = new AnswerSearch(await (await fetch(indexUrl)).json())

/** The id of the answer that Enter opens. Undefined if it opens none. */
function firstFor(query: string): string | undefined {
  const { answers, isDoubtful } = search.find(query)
  return isDoubtful ? undefined : answers[0]?.id
}

it.each([
  ['What is a Service?', 'web'],
  ['what is a pod', 'two-containers'],
  ['why does my service not reach my pods', 'wrong-selector'],
  ['what happens when I delete a pod', 'pod'],
  ['infrastructure as code', 'create-or-apply'],
  ['gitops basics, manifests in git', 'create-or-apply'],
])('answers a basic question: %s', (query, id) => expect(firstFor(query)).toBe(id))

it.each([
  ['my pod is Pending', 'my kafka pod is Pending', 'too-big'],
  ['pod OOMKilled', 'prometheus pod OOMKilled', 'oom'],
  ['image pull secret', 'image pull secret for gitlab registry', 'private-registry'],
  ['hpa stabilization', 'hpa stabilization window', 'autoscaler'],
])('finds “%s” also with a further word', (plain, further, id) =>
  expect([firstFor(plain), firstFor(further)]).toEqual([id, id]),
)

it.each([
  ['targetPort', 'ports'],
  ['target port', 'ports'],
  ['livenes vs readyness', 'liveness'],
  ['sts vs deploy', 'stateful-set'],
  ['crashloo', 'crash'],
])('finds a field, a typo, a short name and a beginning: %s', (query, id) =>
  expect(firstFor(query)).toBe(id),
)

it.each(['install Istio', 'minikube start hangs on windows', 'qqqq', 'wie lösche ich einen pod'])(
  'has no certain answer to: %s',
  (query) => expect(firstFor(query)).toBeUndefined(),
)

it('takes no plain word for a short name', async () => {
  const { shortNames } = await (await fetch(indexUrl)).json()
  expect([shortNames.svc, shortNames.no, shortNames.ip]).toEqual(['Service', undefined, undefined])
})

it('defines each term by each of its names, above its example', () => {
  for (const { name, otherNames, example } of terms) {
    for (const one of [name, ...otherNames]) {
      for (const query of [`What is a ${one}?`, `what are ${one}s`, `explain ${one}`]) {
        const { term, answers } = search.find(query)
        expect(term?.name, query).toBe(name)
        if (example) expect(answers[0]?.id, query).toBe(example)
      }
    }
  }
})

it.each([
  ['what are network policies in k8s', 'NetworkPolicy'],
  ['What does the kubelet do?', 'kubelet'],
  ['ingresses', 'Ingress'],
  ['what is wrong with my service', undefined],
  ['how do I use a service', undefined],
])('defines a term only if its meaning is asked for: %s', (query, name) =>
  expect(search.find(query).term?.name).toBe(name),
)

it.each([
  ['How do I write a claim', 'disk'],
  ['yaml for an ingress', 'ingress'],
  ['my claim is Pending', undefined],
  ['readiness probe', undefined],
])('offers an addition: %s', (query, id) => expect(search.find(query).addition).toBe(id))

it.each([
  'x'.repeat(100_000),
  'pod '.repeat(25_000),
  '<img src=x onerror=alert(1)>',
  '([{*\\?',
  '__proto__ constructor',
])('takes any text as a query, %#', (query) =>
  expect(search.find(query).answers).toBeInstanceOf(Array),
)

it('leads only to examples and steps that exist', () => {
  const answers = phrasedSubjects().flatMap(({ subject }) => ('title' in subject ? subject : []))
  const phrased = [...phrasingsIn('examples.txt').keys(), ...phrasingsIn('steps.txt').keys()]
  expect(phrased.filter((id) => !answers.some((answer) => answer.id === id))).toEqual([])
  for (const { kind, id, summary } of answers) {
    const [name = '', step = 1] = id.split('&step=')
    if (kind === 'example') expect(findExample(id), id).toBeDefined()
    else expect(findLesson(name)?.stepCount, id).toBeGreaterThanOrEqual(Number(step))
    expect(summary, id).not.toBe('')
  }
})

const proseOf = (text: Text): readonly string[] =>
  text.flatMap((block) => (block.type === 'paragraph' ? plainText(block.children) : []))

it("has no exam's task, no challenge's text, and no answer to a prediction", () => {
  const lettersOf = (text: string) => text.replace(/[^a-z]/gi, '')
  const subjects = phrasedSubjects()
  for (const { id, text } of loadedLessons) {
    const { exam, isChallenge, steps } = parseValidLesson(text)
    const own = subjects.filter(
      ({ subject }) => subject.kind === 'step' && subject.id.split('&')[0] === id,
    )
    if (exam) expect(own).toEqual([])
    if (isChallenge)
      expect(own).toMatchObject([
        { subject: { id, summary: expect.stringMatching(/^A challenge/) } },
      ])
    const indexed = lettersOf(JSON.stringify(own))
    const hidden = steps.flatMap(({ hints, solutions, prediction, why }) =>
      [...hints, ...solutions, prediction ? why : []].flatMap(proseOf),
    )
    const found = hidden.filter((one) => one.length > 20 && indexed.includes(lettersOf(one)))
    expect(found, id).toEqual([])
  }
})
