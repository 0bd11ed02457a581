import fs from 'node:fs'
import { describe, expect, it } from 'vitest'
import { testAttributes, testContext } from '../../../testing/fixtures/admission-fixture'
import type { KubeObject } from '../object'
import { CONFIGMAPS } from '../resources'
import { compilerOf } from './admission/environment'
import { PolicyEvaluator } from './admission/evaluator'
import { COST_LIMIT_MESSAGE } from './meter'

const metadata = { name: 'demo', namespace: 'default' }
const namespace = {
  metadata: { name: 'default', labels: { 'kubernetes.io/metadata.name': 'default' } },
  status: { phase: 'Active' },
}
const context = testContext({ namespaces: [namespace] })

/** Evaluates an expression as a policy's variable. Returns its value as a literal, or its error. */
function evaluate(expression: string, data: object = { a: '1' }): string {
  const object = { apiVersion: 'v1', kind: 'ConfigMap', metadata, data } as KubeObject
  const options = { kind: 'CreateOptions' }
  const request = testAttributes(CONFIGMAPS, { object, options, dryRun: true })
  const spec = { variables: [{ name: 'v', expression }] }
  const { program } = compilerOf(spec).variables.get('v')!
  if (typeof program === 'string') return program.replace(/\n \| .*/g, '').replaceAll('\n', ' ')
  const evaluator = new PolicyEvaluator(spec, { requested: request, versioned: request }, context)
  const { value, error } = evaluator.evaluate("'%s'.format([[variables.v]])", 'message')
  return error?.replace(/^.*? fails to evaluate: /, 'error: ') ?? String(value).slice(1, -1)
}

// Each line has an expression and the result from kube-apiserver v1.34.3. Of several syntax errors,
// only the first is listed.
it('returns the same values and errors as a real API server', () => {
  const table = fs.readFileSync(new URL('testdata/expressions.tsv', import.meta.url), 'utf8')
  const lines = table.trimEnd().split('\n')
  const expressions = lines.map((line) => line.split('\t')[0]!)
  expect(expressions.map((source) => `${source}\t${evaluate(source)}`)).toEqual(lines)
})

it.each([
  ['[3, 1, 2].sort()', '[1, 2, 3]'],
  ["['bb', 'a'].sortBy(s, size(s))", '["a", "bb"]'],
  ['[1, 2, 1].distinct().reverse()', '[2, 1]'],
  ['lists.range(5).slice(1, 3)', '[1, 2]'],
  ['[[1], [2, 3]].flatten()', '[1, 2, 3]'],
  ['[1].slice(0, 2)', 'error: cannot slice(0, 2), list is length 1'],
])('has the list functions that v1.34 does not offer yet: %s', (source, expected) => {
  expect(evaluate(source)).toBe(expected)
})

it('points at a compile error in its line', () => {
  const { program } = compilerOf({}).compile("true &&\n  request.nme == 'a'", 'validation')
  expect(program).toBe(
    "compilation failed: ERROR: <input>:2:10: undefined field 'nme'\n |   request.nme == 'a'\n | .........^",
  )
})

describe('limits', () => {
  const data = { long: 'a'.repeat(200_000) }
  const doubled = (seed: string, step: string): string =>
    `[${seed}]${`.map(x, ${step})`.repeat(40)}`
  const forever = (body: string): string =>
    `[lists.range(2000)].all(l, l.all(i, l.all(j, ${body})))`

  it.each([
    ['nested loops', forever('true')],
    [
      'loops whose steps are free in cel-go',
      '[lists.range(9000)].all(l, l.map(i, l.exists_one(j, false)) != [])',
    ],
    ['absorbed errors', forever('i / 0 == 1 || true')],
    ['a doubling string', doubled("'a'", 'x + x')],
    ['a doubling list', doubled('[1]', 'x + x')],
    ['a comparison of shared sublists', `[${doubled('1', '[x, x]')}].all(l, l == l)`],
    ['a flattening of shared sublists', `${doubled('dyn(1)', 'dyn([x, x])')}.flatten(99)`],
    ['a quadratic replacement', "object.data.long.replace('a', object.data.long)"],
    ['a quadratic search', "object.data.long.lastIndexOf(object.data.long.substring(99999) + 'b')"],
    ['a huge range', 'lists.range(9999999999)'],
    ['a short pattern with a large program', "object.data.long.matches('(a?){999}b')"],
  ])('cuts off %s by cost', (_, source) => {
    expect(evaluate(source, data)).toBe(`error: ${COST_LIMIT_MESSAGE}`)
  })

  it('matches a pattern that backtracks exponentially in other engines', () => {
    expect(evaluate(`'${'a'.repeat(200)}!'.matches('^(a+)+$')`)).toBe('false')
  })

  it.each([
    ['parentheses', `${'('.repeat(9000)}1`, 'expression recursion limit exceeded: 250'],
    ['negations', `${'!'.repeat(90_000)}true`, 'max recursion depth exceeded'],
    ['negated groups', `${`${'-!'.repeat(99)}(`.repeat(200)}1`, 'max recursion depth exceeded'],
    ['sums', `1${'+1'.repeat(9000)}`, 'max recursion depth exceeded'],
    ['length', ' '.repeat(100_001), 'code point size exceeds limit'],
    ['types', doubled('1', '{x: x}'), 'too complex to type-check'],
  ])('refuses to compile too much of: %s', (_, source, message) => {
    expect(evaluate(source)).toContain(message)
  })

  it('accepts a long chain of conditions', () => {
    expect(evaluate(`true${' && true'.repeat(2000)}`)).toBe('true')
  })

  it('ends a variable that reads itself', () => {
    expect(evaluate('dyn(variables).v')).toContain('variables are nested too deeply')
  })
})
