import { expect, it } from 'vitest'
import { withShortPodNames } from './names'

const name = 'my-web-5d8f7c9b6-x2x9k'

it("drops only a ReplicaSet's hash from the names in a sentence", () => {
  const rest = 'of my-web-5d8f7c9b6 calls db-0 and agent-x2x9k.'
  expect(withShortPodNames(`Pod ${name} ${rest}`)).toBe(`Pod my-web…x2x9k ${rest}`)
})

it.each([`Run kubectl logs ${name}.`, `pods "${name}" not found`, `pod/${name} labeled`])(
  'keeps the whole name in: %s',
  (text) => expect(withShortPodNames(text)).toBe(text),
)
