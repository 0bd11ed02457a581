import { expect, it } from 'vitest'
import { fieldGoals } from './field-goals'

it.each([
  [{ suspend: false }, { suspend: true }, 'is suspended'],
  [{ paused: true }, {}, 'is no longer paused'],
  [{ replicas: 2 }, { replicas: 0 }, 'asks for 0 replicas'],
  [{ replicas: 2 }, {}, 'no longer has replicas'],
  [{ image: 'nginx' }, {}, 'no longer has image'],
  [{}, { env: [{ name: 'MSG', value: "it's ok" }] }, "has the variable MSG set to it's ok"],
])('describes a change from %j to %j', (before, after, expected) => {
  const object = (spec: object) => ({ metadata: { name: 'a' }, spec })
  const goals = fieldGoals(
    { before: object(before), after: object(after), written: object(after) },
    'a',
  )
  expect(goals.map(({ predicate }) => predicate)).toEqual([expected])
})
