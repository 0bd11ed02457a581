import fs from 'node:fs'
import path from 'node:path'
import * as ts from 'typescript/ast'
import { describe, expect, it } from 'vitest'
import { minorVersion } from '#engine/api/machinery/releases'
import { descendantsOf, lineOf, parseSource } from './syntax-tree'

const src = path.resolve(import.meta.dirname, '../..')

const linesMax = 600
const columnsMax = 120

function sourceFiles(directory: string): string[] {
  return fs.readdirSync(directory, { withFileTypes: true }).flatMap((entry) => {
    const file = path.join(directory, entry.name)
    if (entry.isDirectory()) return entry.name === 'generated' ? [] : sourceFiles(file)
    return /\.tsx?$/.test(entry.name) ? [file] : []
  })
}

function findings(files: readonly string[], matches: (line: string) => boolean): string[] {
  return files.flatMap((file) =>
    fs
      .readFileSync(file, 'utf8')
      .split('\n')
      .flatMap((line, index) =>
        matches(line) ? [`${path.relative(src, file)}:${index + 1}: ${line.trim()}`] : [],
      ),
  )
}

/**
 * Whether `node` spreads a literal, as in `...{ a, b }` or `...['a']`. Such a spread is redundant.
 */
function isLiteralSpread(node: ts.Node): boolean {
  if (!ts.isSpreadElement(node) && !ts.isSpreadAssignment(node) && !ts.isJsxSpreadAttribute(node)) {
    return false
  }
  let operand = node.expression
  while (ts.isParenthesizedExpression(operand) || ts.isAsExpression(operand)) {
    operand = operand.expression
  }
  return ts.isArrayLiteralExpression(operand) || ts.isObjectLiteralExpression(operand)
}

/** Returns the numbers of the lines on which a literal is spread. */
function literalSpreadLines(name: string, text: string): number[] {
  if (!/\.\.\.\(*[[{]/.test(text)) return []
  return descendantsOf(parseSource(name, text)).filter(isLiteralSpread).map(lineOf)
}

const all = sourceFiles(src)
const withoutTests = all.filter((file) => !/\.test\.tsx?$/.test(file))
const isComment = (line: string) => /^\s*(\/\/|\/?\*)/.test(line)

describe('the source', () => {
  it('has no markers of unfinished work, skipped tests or casts to any', () => {
    const others = all.filter((file) => file !== import.meta.filename)
    const unfinished = /\b(TODO|FIXME|XXX|HACK)\b|@ts-ignore|\.(skip|only|todo)\(/
    expect(findings(others, (line) => unfinished.test(line))).toEqual([])
    expect(findings(others, (line) => !isComment(line) && /\bas any\b/.test(line))).toEqual([])
  })

  it('builds a subject from an API path only in subjectOfPath', () => {
    const others = withoutTests.filter((file) => !file.endsWith('object-path.ts'))
    expect(findings(others, (line) => line.includes("kind: 'object', key"))).toEqual([])
  })

  it('derives the Kubernetes version from releases.ts', () => {
    const product = withoutTests.filter((file) => !path.relative(src, file).startsWith('testing'))
    const version = new RegExp(
      String.raw`((?<!busybox:|envoy:v|[\d.])1\.|\\\.|minor: ')${minorVersion}\b`,
    )
    expect(findings(product, (line) => version.test(line) && !isComment(line))).toEqual([])
  })

  it('spreads no literal', () => {
    const spreads = [...all, ...sourceFiles(path.join(src, '../e2e'))].flatMap((file) =>
      literalSpreadLines(file, fs.readFileSync(file, 'utf8')).map(
        (line) => `${path.relative(src, file)}:${line}`,
      ),
    )
    expect(spreads).toEqual([])
  })

  it(`keeps files to ${linesMax} lines and comments to ${columnsMax} columns`, () => {
    const long = withoutTests.filter(
      (file) => fs.readFileSync(file, 'utf8').split('\n').length > linesMax,
    )
    expect(long.map((file) => path.relative(src, file))).toEqual([])
    const isTableRow = (line: string) => /^\s*\*? ?\|.*\|$/.test(line)
    const wide = (line: string) => line.length > columnsMax && isComment(line) && !isTableRow(line)
    expect(findings(withoutTests, wide)).toEqual([])
  })
})

it.each([
  ['x = { ...{ a, b } }', [1]],
  ["f(\n...(['a'] as const))", [2]],
  ['x = <A {...{ a }} />', [1]],
  ['x = [...[a].sort(), ...(b ? [b] : [])]', []],
])('finds the literal spreads of %j', (text, lines) => {
  expect(literalSpreadLines('sample.tsx', text)).toEqual(lines)
})
