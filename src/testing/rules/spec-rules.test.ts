import fs from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'

/** File contents, by path relative to `src` with forward slashes. */
type Sources = { readonly [file: string]: string }

const rule = String.raw`[A-Z]{1,2}[1-9]\d*`
const ruleList = `${rule}(?:(?:, | |–)${rule})*`

const definition = new RegExp(String.raw`^- \*\*(${rule})\*\*`, 'gm')
const comment = /\/\*[\s\S]*?\*\/|(?<=^|\s)\/\/.*/g
/** A test title or failure message cites rules at its start, or in parentheses at its end. */
const titleCitation = new RegExp(
  String.raw`(?<=['"\`])${ruleList}(?=:? [a-zA-Z$%[/\`])|(?<= \()${ruleList}(?=\)['"\`])`,
  'g',
)
/** Matches the rule argument of a checker's assertion: `assert(holds, 'A9', …)`. */
const argumentCitation = new RegExp(`(?<=')${rule}(?=',)`, 'g')
/** Matches a rule number in prose. The lookahead excludes version-like tokens such as `M3.5.0`. */
const mention = new RegExp(String.raw`\b${rule}\b(?!\.\d)`, 'g')

const isSpec = (file: string) => path.posix.basename(file) === 'SPEC.md'
const isChecker = (file: string) => /^testing\/(checkers|swarm)\/.*\.ts$/.test(file)
const isTest = (file: string) => /\.test\.tsx?$/.test(file) || isChecker(file)
const prefixOf = (id: string) => id.replace(/\d+$/, '')

/** Expands a list of rule numbers with ranges: `R3–R5 R9` is R3, R4, R5 and R9. */
function expand(list: string): readonly string[] {
  return list.split(/,? /).flatMap((item) => {
    const [first = '', last = first] = item.split('–')
    const prefix = prefixOf(first)
    const from = Number(first.slice(prefix.length))
    const to = Number(last.slice(prefix.length))
    return to > from
      ? Array.from({ length: to - from + 1 }, (_, i) => `${prefix}${from + i}`)
      : [first, last]
  })
}

/** Returns the rules that a file tests. A rule number in a comment does not count. */
function testedRules(file: string, text: string): readonly string[] {
  if (!isTest(file)) return []
  const code = text.replace(comment, '')
  const inArguments = isChecker(file) ? (code.match(argumentCitation) ?? []) : []
  return [...(code.match(titleCitation) ?? []).flatMap(expand), ...inArguments]
}

function mentionedRules(file: string, text: string): readonly string[] {
  const prose = isSpec(file) ? text : (text.match(comment) ?? []).join('\n')
  return prose.match(mention) ?? []
}

function findProblems(sources: Sources): readonly string[] {
  const problems = new Set<string>()
  const specByRule = new Map<string, string>()
  const specByPrefix = new Map<string, string>()
  for (const [file, text] of Object.entries(sources).filter(([name]) => isSpec(name))) {
    const rules = Array.from(text.matchAll(definition), ([, id = '']) => id)
    if (rules.length === 0) problems.add(`${file} defines no rule`)
    for (const id of rules) {
      const prefix = prefixOf(id)
      const owner = specByPrefix.get(prefix) ?? file
      if (owner !== file) problems.add(`${file} uses the prefix ${prefix} of ${owner}`)
      if (specByRule.get(id) === file) problems.add(`${file} defines ${id} twice`)
      specByPrefix.set(prefix, owner)
      specByRule.set(id, file)
    }
  }

  const tested = new Set<string>()
  for (const [file, text] of Object.entries(sources)) {
    const cited = testedRules(file, text)
    for (const id of cited) tested.add(id)
    // In prose, names such as V8 and RE2 look like rule numbers, so check only those with a prefix
    // that a SPEC.md uses.
    const mentioned = mentionedRules(file, text).filter((id) => specByPrefix.has(prefixOf(id)))
    for (const id of [...cited, ...mentioned]) {
      if (!specByRule.has(id)) problems.add(`${file} cites ${id}, which no SPEC.md defines`)
    }
  }
  for (const [id, file] of specByRule) {
    if (!tested.has(id)) problems.add(`${file} defines ${id}, which no test cites`)
  }
  return [...problems]
}

it('every rule in a SPEC.md has a unique number and a test', () => {
  const root = path.resolve(import.meta.dirname, '../..')
  const sources = Object.fromEntries(
    fs
      .readdirSync(root, { recursive: true, encoding: 'utf8' })
      .filter((name) => /(SPEC\.md|\.tsx?)$/.test(name))
      .filter((name) => path.join(root, name) !== import.meta.filename)
      .map((name) => [name.replaceAll('\\', '/'), fs.readFileSync(path.join(root, name), 'utf8')]),
  )
  expect(Object.keys(sources).some(isSpec)).toBe(true)
  expect(findProblems(sources)).toEqual([])
})

describe('the rule check', () => {
  const spec = (...ids: readonly string[]) => ids.map((id) => `- **${id}** A rule.`).join('\n')
  const valid: Sources = {
    'a/SPEC.md': spec('A1', 'A2', 'A3', 'A4', 'A5'),
    'a/a.test.ts': `it('A1–A2 holds', run)\nit("A3 isn't broken", run)\nit('holds too (A4)', run)`,
    'a/a.ts': '/** Keeps A1, and is fast in V8. */',
    'testing/checkers/a.ts': "assert(holds, 'A5', message)",
  }

  it('accepts citations in titles, ranges and checkers', () => {
    expect(findProblems(valid)).toEqual([])
  })

  it.each<[string, Sources, string]>([
    ['a shared prefix', { 'b/SPEC.md': spec('A1') }, 'b/SPEC.md uses the prefix A of a/SPEC.md'],
    [
      'a duplicate number',
      { 'a/SPEC.md': spec('A1', 'A2', 'A3', 'A4', 'A5', 'A2') },
      'a/SPEC.md defines A2 twice',
    ],
    [
      'an unknown number in a title',
      { 'b/b.test.ts': "it('A1 Z9 holds', run)" },
      'b/b.test.ts cites Z9, which no SPEC.md defines',
    ],
    [
      'an unknown number in a checker',
      { 'testing/checkers/b.ts': "assert(holds, 'Z9', message)" },
      'testing/checkers/b.ts cites Z9, which no SPEC.md defines',
    ],
    [
      'an unknown number in a comment',
      { 'a/a.ts': '// See A6.' },
      'a/a.ts cites A6, which no SPEC.md defines',
    ],
    [
      'a rule without a test',
      { 'b/SPEC.md': spec('B1') },
      'b/SPEC.md defines B1, which no test cites',
    ],
    [
      'a rule that only a comment cites',
      { 'b/SPEC.md': spec('B1'), 'b/b.test.ts': "// it('B1 holds', run)" },
      'b/SPEC.md defines B1, which no test cites',
    ],
    ['a SPEC without rules', { 'b/SPEC.md': '# Rules' }, 'b/SPEC.md defines no rule'],
  ])('reports %s', (_name, changes, problem) => {
    expect(findProblems({ ...valid, ...changes })).toEqual([problem])
  })
})
