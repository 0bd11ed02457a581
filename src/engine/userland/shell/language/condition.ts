import type { TestExpression, Word } from 'unbash'
import type { Task } from '../../../sim/task'
import { bytesOf, losslessTextOf } from '../../../std/bytes'
import { BadExpression, Expression, type Match } from '../../../std/regex/expression'
import {
  evaluateBinaryTest,
  evaluateUnaryTest,
  integerComparisons,
} from '../programs/shell/conditions'
import { CommandFailure } from './control'
import { expandRegex } from './expand-regex'
import { matchEnds, parsePattern } from './pattern'
import type { Shell } from './shell'

/** Evaluates the expression of a `[[ … ]]` command. */
export function* evaluateCondition(shell: Shell, node: TestExpression): Task<boolean> {
  switch (node.type) {
    case 'TestGroup':
      return yield* evaluateCondition(shell, node.expression)
    case 'TestNot': {
      const isOdd = node.negations.length % 2 === 1
      return (yield* evaluateCondition(shell, node.operand)) !== isOdd
    }
    case 'TestLogical': {
      const stop = node.operator === '||'
      for (const operand of node.operands) {
        if ((yield* evaluateCondition(shell, operand)) === stop) return stop
      }
      return !stop
    }
    case 'TestUnary': {
      const operand = yield* shell.expandText(node.operand)
      if (node.operator === '-v') return shell.isSet(operand)
      if (node.operator === '-o') return shell.options.has(operand)
      return evaluateUnaryTest(shell.process, node.operator, operand) ?? false
    }
    case 'TestBinary': {
      const left = yield* shell.expandText(node.left)
      const { operator } = node
      if (operator === '=~') return yield* matchesRegex(shell, left, node.right)
      if (operator === '=' || operator === '==' || operator === '!=') {
        const pattern = parsePattern(yield* shell.expandPattern(node.right))
        return (matchEnds(pattern, left).at(-1) === left.length) === (operator !== '!=')
      }
      const right = yield* shell.expandText(node.right)
      const compare = integerComparisons[operator]
      if (compare) return compare(yield* shell.calculate(left), yield* shell.calculate(right))
      return evaluateBinaryTest(shell.process, operator, left, right) ?? false
    }
  }
}

/**
 * Evaluates `=~`. Quoted parts of the pattern match literally, and the groups are stored in
 * BASH_REMATCH.
 */
function* matchesRegex(shell: Shell, text: string, word: Word): Task<boolean> {
  const source = yield* expandRegex(shell, word)
  const bytes = bytesOf(text)
  let found: Match | undefined
  try {
    found = new Expression(source, { kind: 'extended' }).search(bytes, 0)
  } catch (thrown) {
    if (!(thrown instanceof BadExpression)) throw thrown
    // For an invalid pattern, bash prints no message and returns exit code 2.
    throw new CommandFailure(2)
  }
  const groups = new Map<string, string>()
  for (let i = 0; found && i < found.length; i += 2) {
    groups.set(String(i / 2), losslessTextOf(bytes.slice(found[i], found[i + 1])))
  }
  shell.variables.getOrCreate('BASH_REMATCH').value = groups
  return found !== undefined
}
