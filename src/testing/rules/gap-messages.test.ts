// A message that admits a gap must be part of a `Gap`, so that the code that prints it can record it.
import fs from 'node:fs'
import path from 'node:path'
import * as ts from 'typescript/ast'
import { expect, it } from 'vitest'
import { CauseRecord } from '#engine/sim/causes'
import { ignoredGap } from '#engine/std/gap'
import { assertGapsRecorded } from '../checkers/gap-notices'
import { lineOf, parseSource } from './syntax-tree'

const src = path.resolve(import.meta.dirname, '../..')

/** The files with other strings that have the word, with the reason. */
const allowed: Record<string, string> = {
  'engine/terminal-tools/helm/commands/version.ts': 'help text',
  'engine/terminal-tools/workstation/help-program.ts': 'help text',
  'engine/explain/captions/components.ts': 'the caption of a recorded notice',
  'engine/explain/statements/workload-kinds.ts':
    "a result that repeats a recorded gap's skipped work",
  'engine/node/kubelet/containers/call-scope.ts': "why Kubarium's own annotation doesn't apply",
  'engine/node/kubelet/containers/container-starter.ts': 'a caveat; the runtime records each guess',
  'engine/sim/notices.ts': 'the step of a recorded notice',
  'engine/userland/images/apache/wordpress.ts': 'a page that is recorded as a placeholder',
  'engine/userland/images/families/kodekloud.ts': "a file's content",
  'engine/userland/images/stand-ins/stand-in-page.ts': 'a page that is recorded as a placeholder',
  'engine/userland/shell/programs/text/yq/yq.ts': 'help text',
}
/** The tag of a call whose target is outside the cluster. */
const tag = 'not simulated'

/** Returns the lines of the strings with "simulate" that are outside a call or a function named `…Gap`. */
function bareMessages(name: string, text: string): number[] {
  const file = parseSource(name, text)
  const makesGap = (node: ts.Node): boolean => {
    if (ts.isImportDeclaration(node) || ts.isTypeNode(node)) return true
    const isNamed = ts.isFunctionDeclaration(node) || ts.isVariableDeclaration(node)
    const name = ts.isCallExpression(node) ? node.expression : isNamed ? node.name : undefined
    return /Gap$/.test(name?.getText() ?? '')
  }
  const lines: number[] = []
  const visit = (node: ts.Node): void => {
    if (makesGap(node)) return
    const isText = ts.isStringLiteral(node) || ts.isTemplateLiteralToken(node)
    if (isText && /\bsimulate[ds]?\b/.test(node.text) && /\s/.test(node.text) && node.text !== tag)
      lines.push(lineOf(node))
    node.forEachChild(visit)
  }
  visit(file)
  return lines
}

it('finds a bare message, but not that of a gap', () => {
  const text = `fail("It isn't simulated")\nfail(refusedGap('option', a, "It isn't simulated"))`
  expect(bareMessages('a.ts', text)).toEqual([1])
})

it('has no message with "simulate" outside a gap', () => {
  const found = fs
    .readdirSync(path.join(src, 'engine'), { recursive: true, encoding: 'utf8' })
    .map((name) => `engine/${name.replaceAll('\\', '/')}`)
    .filter((name) => name.endsWith('.ts') && !/\.test\.ts$|\/testing\//.test(name))
    .flatMap((name) => {
      const text = fs.readFileSync(path.join(src, name), 'utf8')
      const lines = /['"`].*\bsimulate/.test(text) ? bareMessages(name, text) : []
      return lines.length > 0 ? [[name, lines] as const] : []
    })
  expect(found.filter(([name]) => !allowed[name])).toEqual([])
  expect(Object.keys(allowed).filter((name) => !found.some(([one]) => one === name))).toEqual([])
})

it('fails a command that prints such a message, unless it has recorded a gap', () => {
  const { gaps } = new CauseRecord(() => 0)
  const gap = ignoredGap('option', '-b')
  const check = () => assertGapsRecorded(gaps, 0, { stdout: '', stderr: gap.notice })
  expect(check).toThrow('no entry in the gap record')
  gaps.add(gap, { machine: 'outside' })
  expect(check).not.toThrow()
})
