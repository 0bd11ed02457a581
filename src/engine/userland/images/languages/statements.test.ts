import { expect, it } from 'vitest'
import type { Process } from '../../shell/process'
import { parseSimpleScript } from './statements'

it.each([
  ['python', 'print(2+3)', '5\n'],
  ['node', 'console.log(1 + 1 + 40)', '42\n'],
  ['ruby', 'puts 2 + 3', '5\n'],
  ['python', 'print("a" + "b", 1)', 'ab 1\n'],
  ['node', 'console.log("a" + 1 + 2)', 'a12\n'],
  ['node', 'console.log(1 + 2 + "a")', undefined],
  ['python', 'print("a" + 1)', undefined],
  ['python', 'print("sum", 2 + 3)', undefined],
] as const)('never joins numbers as text: %s %s', (language, code, output) => {
  const [statement] = parseSimpleScript(code, language) ?? []
  expect(statement?.kind === 'print' ? statement.text({} as Process) : undefined).toBe(output)
})
