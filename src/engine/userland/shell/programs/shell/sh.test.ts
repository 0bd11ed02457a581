import { expect, it } from 'vitest'
import { TestComputer } from '../../../../../testing/fixtures/computer'
import { newProgram } from '../../../files/node'
import { dash } from './sh'

it.each([
  [true, 2],
  [false, 0],
])('with isShellKnown %s, [ a == a ] exits with %i', (isShellKnown, code) => {
  const c = new TestComputer({ 'bin/sh': newProgram('gnu/dash') }, { dash })
  Object.assign(c.computer, { fallback: { isShellKnown } })
  expect(c.run(['/bin/sh', '-c', '[ a == a ]']).code).toBe(code)
})
