import { expect, it } from 'vitest'
import { fieldGoals } from './field-goals'

it.each([
  [{ suspend: false }, { suspend: true }, 'is suspended'],
  [{ paused: true }, {}, 'is no longer paused'],
  [{ replicas: 2 }, { replicas: 0 }, 'asks for 0 replicas'],
  [{ replicas: 2 }, {}, 'no longer has replicas'],
  [{ image: 'nginx' }, {}, 'no longer has image'],
])('describes a change from %j to %j', (before, after, expected) => {
  const object = (spec: object) => ({ metadata: { name: 'a' }, spec })
  const goals = fieldGoals(object(before), object(after), 'a')
  expect(goals.map(({ predicate }) => predicate)).toEqual([expected])
})
