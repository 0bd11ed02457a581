// The native `RegExp` backtracks without a limit. Patterns from users go to `src/engine/std/regex` instead.
import fs from 'node:fs'
import path from 'node:path'
import * as ts from 'typescript/ast'
import { expect, it } from 'vitest'
import { descendantsOf, lineOf, parseSource } from './syntax-tree'

const src = path.resolve(import.meta.dirname, '../..')

/**
 * Files that compile a dynamic pattern that does not come from a user, with the reason. Each file
 * has exactly one such pattern.
 */
const allowed = {
  'engine/api/machinery/names.ts': "a function that anchors the file's own constants",
  'engine/api/schema/structural.ts': 'patterns of the built-in Gateway API schemas',
  'engine/terminal-tools/login/kubeadm/extra-volumes.ts': 'one of two fixed field names',
  'engine/explain/diagnosis/network/client-settings.ts': "the constants of the file's own table",
  'hosts/worker/download/shorten-index.ts': 'fixed field names and an indentation of spaces',
  'engine/lab/calls/data-directory.ts': 'fixed names of settings',
  'teaching/lessons/recording/effect-goals.ts': 'escaped names of variables, which repeat nothing',
  'engine/import-export/remedies/inputs.ts': 'an imported constant',
  'ui/app/offline/versions.ts': '`caches.match` takes a URL',
  'ui/editor/edits/correction.ts': 'an escaped word, which repeats nothing',
  'engine/userland/images/languages/listen-call.ts': "the constants of the file's own table",
  'engine/userland/images/languages/route-list.ts': "a variable's name, which repeats nothing",
  'teaching/what-if/trials/data/scripts.ts': 'fixed names of variables',
}

/** The string methods that compile a string argument to a `RegExp`. */
const compilingMethods = new Set(['match', 'matchAll', 'search'])

const isRegExpCall = (node: ts.Node): boolean =>
  (ts.isNewExpression(node) || ts.isCallExpression(node)) &&
  /(^|\.)RegExp$/.test(node.expression.getText())

/**
 * Returns the lines that may compile a pattern after the module has loaded, when the pattern could
 * come from a user.
 */
function dynamicPatterns(name: string, text: string): number[] {
  const nodes = descendantsOf(parseSource(name, text))
  const isRegExp = (node: ts.Node | undefined): boolean => {
    if (!node) return false
    if (ts.isElementAccessExpression(node)) return isRegExp(node.expression)
    if (ts.isObjectLiteralExpression(node)) {
      return node.properties.every(
        (property) => ts.isPropertyAssignment(property) && isRegExp(property.initializer),
      )
    }
    if (!ts.isIdentifier(node)) return ts.isRegularExpressionLiteral(node) || isRegExpCall(node)
    const declarations = nodes.filter(ts.isVariableDeclaration)
    return declarations.some(
      (declaration) =>
        declaration.name.getText() === node.text && isRegExp(declaration.initializer),
    )
  }
  const isDynamic = (node: ts.Node): boolean => {
    if (isRegExpCall(node)) {
      return (
        ts.findAncestor(
          node,
          (node) => ts.isFunctionLike(node) || ts.isClassLikeDeclaration(node),
        ) !== undefined
      )
    }
    if (!ts.isCallExpression(node) || !ts.isPropertyAccessExpression(node.expression)) return false
    const { arguments: args, expression } = node
    return compilingMethods.has(expression.name.text) && args.length === 1 && !isRegExp(args[0])
  }
  return nodes.filter(isDynamic).map(lineOf)
}

it.each([
  ['const a = new RegExp(b)', []],
  ['const f = (b) => new RegExp(b)', [1]],
  ['function f(b) {\n return RegExp(b) }', [2]],
  ['const f = (a, b) => a.match(b)', [1]],
  ['const b = /x/\nconst f = (a) => a.match(b) ?? a.search(/y/)', []],
])('finds the dynamic patterns of %j', (text, lines) => {
  expect(dynamicPatterns('sample.ts', text)).toEqual(lines)
})

it('compiles no user-supplied pattern with the native RegExp', () => {
  const files = fs
    .readdirSync(src, { recursive: true, encoding: 'utf8' })
    .map((name) => name.replaceAll(path.sep, '/'))
    .filter((name) => /\.tsx?$/.test(name) && !/\.test\.|(^|\/)testing\/|^tools\//.test(name))
  const found = files.flatMap((name) => {
    const text = fs.readFileSync(path.join(src, name), 'utf8')
    if (!/RegExp\(|\.(match|matchAll|search)\(/.test(text)) return []
    return dynamicPatterns(name, text).map(() => name)
  })
  expect(found.sort()).toEqual(Object.keys(allowed).sort())
})
