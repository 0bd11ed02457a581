import path from 'node:path'
import * as ts from 'typescript/ast'
import { API, type Checker, type Symbol as TypeSymbol } from 'typescript/sync'
import { expect, it, onTestFinished } from 'vitest'
import { descendantsOf, lineOf } from './syntax-tree'

const src = path.resolve(import.meta.dirname, '../..')
const pathInSrc = (file: string): string => path.relative(src, file).replaceAll(path.sep, '/')

/**
 * Returns the `status` property that a property access or destructuring pattern reads. Undefined
 * for any other node.
 */
function statusRead(node: ts.Node, checker: Checker): TypeSymbol | undefined {
  if (ts.isPropertyAccessExpression(node)) {
    return node.name.text === 'status' ? checker.getSymbolAtLocation(node.name) : undefined
  }
  if (!ts.isBindingElement(node) || !ts.isObjectBindingPattern(node.parent)) return undefined
  if ((node.propertyName ?? node.name)?.getText() !== 'status') return undefined
  return checker.getPropertyOfType(checker.getTypeAtLocation(node.parent), 'status')
}

/**
 * Whether a `status` property belongs to a Kubernetes object or condition. The `status` field of
 * the API server's `Status` response does not count.
 */
function isObjectStatus(property: TypeSymbol | undefined): boolean {
  return (property?.declarations ?? []).some((handle) => {
    const declaration = handle.resolve()!
    const file = pathInSrc(declaration.getSourceFile().fileName)
    const owner = declaration.parent
    const isStatusResponse = ts.isInterfaceDeclaration(owner) && owner.name.text === 'Status'
    return file.startsWith('engine/api/generated/') && !isStatusResponse
  })
}

/**
 * Whether a syntax node is an import of api/machinery/conditions, whose functions read an object's
 * status for their caller.
 */
function importsConditions(node: ts.Node): boolean {
  return (
    ts.isImportDeclaration(node) && node.moduleSpecifier.getText().includes('/machinery/conditions')
  )
}

const readingsIn = (file: ts.SourceFile, checker: Checker): readonly string[] =>
  descendantsOf(file)
    .filter((node) => isObjectStatus(statusRead(node, checker)) || importsConditions(node))
    .map((node) => `${pathInSrc(file.fileName)}:${lineOf(node)}: ${node.getText()}`)

it('the page reads the status of objects only in ui/kinds', () => {
  const api = new API()
  onTestFinished(() => api.close())
  const { fileNames, options } = api.parseConfigFile(path.join(src, 'tsconfig.ui.json'))
  const { program, checker } = api.createProgram(fileNames, options).getProject()
  const readings = program
    .getSourceFileNames()
    .filter((name) => pathInSrc(name).startsWith('ui/'))
    .flatMap((name) => readingsIn(program.getSourceFile(name)!, checker))
    // The session reads a CRD's Established condition to start a watch, and never shows it.
    .filter((reading) => !reading.startsWith('ui/session/objects/lazy-reflectors.ts:'))
  const [inside, outside] = [true, false].map((isInside) =>
    readings.filter((reading) => reading.startsWith('ui/kinds/') === isInside),
  )
  expect(outside).toEqual([])
  expect(inside).not.toEqual([])
})
