// Checks that engine code uses nothing that makes a run depend on its host. The `include` of
// `tsconfig.engine.json` lists the directories.
import fs from 'node:fs'
import path from 'node:path'
import * as ts from 'typescript/ast'
import { expect, it } from 'vitest'
import { lineOf, parseSource } from './syntax-tree'

const src = path.resolve(import.meta.dirname, '../..')

const useTasks = 'wait with a task (sim/task)'
const useClock = 'use env.clock'
const noLocale = 'the locale differs between hosts'
const noCollection = 'garbage collection is not deterministic'

/** Banned globals, each with the alternative or the reason. */
const bannedGlobals = new Map([
  ['Date', useClock],
  ['performance', useClock],
  ['Promise', useTasks],
  ['setTimeout', useTasks],
  ['setInterval', useTasks],
  ['queueMicrotask', useTasks],
  ['structuredClone', 'share frozen data'],
  ['Intl', noLocale],
  ['WeakRef', noCollection],
  ['FinalizationRegistry', noCollection],
])

/**
 * Files whose types may name `Promise`, because they declare interfaces that are implemented
 * outside the deterministic code.
 */
const hostInterfaces = [
  'engine/client/transport.ts',
  'engine/lab/lab.ts',
  'engine/sim/lazy-module.ts',
]

/** A quick filter: only the files that match this pattern are parsed. */
const suspectWords = new RegExp(
  [...bannedGlobals.keys(), 'async', 'await', 'random', '[lL]ocale'].join('|'),
)

/**
 * Returns the advice for a syntax node that makes a run depend on its host. Undefined if the node
 * is allowed.
 */
function adviceFor(node: ts.Node): string | undefined {
  if (node.kind === ts.SyntaxKind.AsyncKeyword || node.kind === ts.SyntaxKind.AwaitKeyword)
    return useTasks
  if (ts.isAwaitExpression(node)) return useTasks
  if (ts.isPropertyAccessExpression(node)) {
    const { expression, name } = node
    const object = ts.isIdentifier(expression) ? expression.text : ''
    if (object === 'Math' && name.text === 'random') return 'use env.random'
    if (object === 'globalThis') return bannedGlobals.get(name.text)
    return /^(localeCompare$|toLocale)/.test(name.text) ? noLocale : undefined
  }
  return ts.isIdentifier(node) ? bannedGlobals.get(node.text) : undefined
}

function hostDependencies(name: string, text: string): string[] {
  if (!suspectWords.test(text)) return []
  const file = parseSource(name, text)
  const found: string[] = []
  const visit = (node: ts.Node): void => {
    if (ts.isTypeReferenceNode(node) && hostInterfaces.includes(name)) return
    const advice = adviceFor(node)
    if (advice) found.push(`${name}:${lineOf(node)}: ${advice}`)
    // Skip property names, which may match a banned global, as the HTTP header `Date` does.
    const isProperty = ts.isPropertyAssignment(node) || ts.isPropertyAccessExpression(node)
    node.forEachChild((child) => {
      if (!(isProperty && child === node.name && ts.isIdentifier(child))) visit(child)
    })
  }
  visit(file)
  return found
}

it.each([
  ['Math.random()', 'use env.random'],
  ['new Date(0)', useClock],
  ['x = { now: globalThis.Date }', useClock],
  ['a.localeCompare(b)', noLocale],
  ['a.toLocaleUpperCase()', noLocale],
  ['class A { async run() {} }', useTasks],
  ['export const a = await b', useTasks],
  ['Promise.resolve()', useTasks],
  ['let a: Promise<void>', useTasks],
  ['new WeakRef(a)', noCollection],
])('rejects %s', (text, advice) => {
  expect(hostDependencies('sample.ts', text)).toEqual([`sample.ts:1: ${advice}`])
})

it.each(['x = { Date: "new Date" }.Date', 'env.random.below(2)'])('allows %s', (text) => {
  expect(hostDependencies('sample.ts', text)).toEqual([])
})

it('the engine uses no time, randomness or locale of the host', () => {
  const files = fs
    .readdirSync(path.join(src, 'engine'), { recursive: true, encoding: 'utf8' })
    .filter((name) => /(?<!\.test)\.ts$/.test(name))
    .map((name) => `engine/${name.replaceAll(path.sep, '/')}`)
  expect(files).not.toEqual([])
  const found = files.flatMap((name) =>
    hostDependencies(name, fs.readFileSync(path.join(src, name), 'utf8')),
  )
  expect(found).toEqual([])
})
