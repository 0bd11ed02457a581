import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { BadExpression, Expression } from './expression'
import { globMatcher, likeMatcher } from './glob'

const pcre = (source: string) => new Expression(source, { kind: 'perl' })
const aaab = (count: number) => `${'a'.repeat(count)}b`

describe("Perl's syntax", () => {
  it.each([
    ['(?i)a(?-i)b', 'AB Ab', ['Ab']],
    ['(?i:[a-c]+)d', 'ABD ABd', ['ABd']],
    ['a.b', 'a\nb a-b', ['a-b']],
    ['(?s)a.b', 'a\nb', ['a\nb']],
    ['(?m)^b$', 'a\nb\nc', ['b']],
    ['(?U)(a+)', 'aaa', ['a', 'a']],
    ['\\Qa.b\\E+', 'axb a.bb', ['a.bb']],
    ['\\x41\\x{e9}\\101\\t', 'AéA\t', ['AéA\t']],
    ['\\p{Lu}\\PL[[:^alpha:]]', 'aÉ1-', ['É1-']],
    ['[]\\d-]+', 'a]1-', [']1-']],
    ['\\<a{x}', '<a{x}', ['<a{x}']],
    ['(a)|(?P<name>b)', 'b', ['b', undefined, 'b']],
  ])('matches %s in PCRE and in RE2', (source, text, groups) => {
    for (const kind of ['perl', 're2'] as const) {
      expect(new Expression(source, { kind }).exec(text)?.groups).toEqual(groups)
    }
  })

  it.each([
    ['a++a', 'aaa', undefined],
    ['(?>a|ab)c', 'abc', undefined],
    ['(?<x>.)(?=\\k<x>)', 'abb', ['b', 'b']],
    ['(?=(a+))a', 'aaa', ['a', 'aaa']],
    ['(?<!a)b.', 'ab1b2', ['b2']],
    ['(?x) a \\  b # comment', 'a b', ['a b']],
  ])('matches %s in PCRE, and rejects it in RE2', (source, text, groups) => {
    expect(pcre(source).exec(text)?.groups).toEqual(groups)
    expect(Expression.compile(source, { kind: 're2' })).toBeInstanceOf(BadExpression)
  })

  it.each([
    ['(a', 'missing closing parenthesis', 'missing closing )'],
    ['a)', 'unmatched closing parenthesis', 'unexpected )'],
    ['[a', 'missing terminating ] for character class', 'missing closing ]'],
    ['*a', 'quantifier does not follow', 'missing argument to repetition operator'],
    ['\\y', 'unrecognized character follows', 'invalid escape sequence'],
  ])('rejects %s', (source, pcreMessage, goMessage) => {
    expect(() => pcre(source)).toThrow(pcreMessage)
    expect(() => new Expression(source, { kind: 're2' })).toThrow(goMessage)
  })

  it("finds what JavaScript's RegExp finds, where the two agree", () => {
    const { choice } = fc.letrec<{ choice: string; atom: string }>((tie) => {
      const quantifier = fc.constantFrom('', '', '*', '+', '?', '*?', '+?', '{2}', '{1,2}')
      const piece = fc.tuple(tie('atom'), quantifier).map((parts) => parts.join(''))
      // Make every alternative consume a character, because this matcher and JavaScript's `RegExp`
      // differ on repeated empty matches.
      const branch = fc
        .tuple(fc.array(piece, { maxLength: 2 }), fc.constantFrom('a', 'b$', '.\\b', '(?!a).'))
        .map(([pieces, last]) => pieces.join('') + last)
      const group = tie('choice').map((inner) => `(${inner})`)
      return {
        choice: fc.array(branch, { minLength: 1, maxLength: 2 }).map((all) => all.join('|')),
        atom: fc.oneof({ maxDepth: 2 }, fc.constantFrom('a', 'b', '.', '[^a]', '\\w'), group),
      }
    })
    const text = fc.string({ unit: fc.constantFrom('a', 'b', '-', 'é'), maxLength: 8 })
    const agrees = fc.property(choice, text, (source, subject) => {
      // Avoid `é` with `\w` and `\b`: this matcher counts it as a word character, and JavaScript's
      // `RegExp` does not.
      const input = /\\[wb]/.test(source) ? subject.replaceAll('é', 'a') : subject
      expect(pcre(source).exec(input)?.groups[0]).toBe(new RegExp(source).exec(input)?.[0])
    })
    fc.assert(agrees, { seed: 1, numRuns: 1_000 })
  })
})

describe('catastrophic patterns', () => {
  it.each(['extended', 'perl', 're2'] as const)('get the right result in %s', (kind) => {
    const expression = new Expression('^(a+)+$|b', { kind })
    expect(expression.exec(aaab(5_000))?.groups[0]).toBe('b')
  })

  it("hit PCRE's match limit only where PCRE does", () => {
    expect(pcre('(a+)+$').execWithMatchLimit(aaab(40))).toBe('match limit')
    expect(pcre('(a+)+$').execWithMatchLimit(aaab(15))).toBeUndefined()
    expect(pcre('(a++)+$').execWithMatchLimit(aaab(40))).toBeUndefined()
    expect(pcre('(a+)+c').execWithMatchLimit(aaab(40))).toBeUndefined()
    expect(pcre('(.*)/(.*)/$').execWithMatchLimit('/a'.repeat(300))).toBeUndefined()
    expect(pcre('(a+)+\\1$').execWithMatchLimit(aaab(40))).toBe('match limit')
  })

  it('give up on nested lookbehinds', () => {
    const nested = `${'(?<='.repeat(8)}c${')'.repeat(8)}`
    expect(pcre(nested).execWithMatchLimit(aaab(300))).toBe('match limit')
  })

  it.each([
    ['perl', '(?:(?:(?:){9999}){9999}){9999}'],
    ['perl', '('.repeat(50_000)],
    ['extended', '('.repeat(50_000)],
    ['extended', `a${'*'.repeat(50_000)}`],
    ['extended', '[[:constructor:]]'],
  ] as const)('are rejected if they cannot be compiled (%#)', (kind, source) => {
    expect(Expression.compile(source, { kind })).toBeInstanceOf(BadExpression)
  })
})

it.each([
  ['*.conf', 'a.conf', true],
  ['*.conf', 'a-conf', false],
  ['h?llo', 'héllo', true],
  ['h[a-e]llo', 'hello', true],
  ['h[^e]llo', 'hello', false],
  ['h[!e]llo', 'hallo', true],
  ['a\\*', 'a*', true],
  ['a\\*', 'ab', false],
  ['a[', 'a[', false],
  [`${'*a'.repeat(30)}c`, aaab(100), false],
])('matches the glob %s against %s', (pattern, text, expected) => {
  expect(globMatcher(pattern)(text)).toBe(expected)
})

it("matches SQL's LIKE", () => {
  expect(likeMatcher('A_.%', true)('ab.\nc')).toBe(true)
  expect(likeMatcher('A_.%', false)('ab.c')).toBe(false)
  expect(likeMatcher(`${'%a'.repeat(30)}c`, false)(aaab(100))).toBe(false)
})
