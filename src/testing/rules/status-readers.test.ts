import path from 'node:path'
import ts from 'typescript'
import { expect, it } from 'vitest'

const src = path.resolve(import.meta.dirname, '../..')
const pathInSrc = (file: string): string => path.relative(src, file).replaceAll(path.sep, '/')

/** Creates a type-checked TypeScript program of the page's sources, without tests. */
function pageProgram(): ts.Program {
  const host: ts.ParseConfigFileHost = {
    ...ts.sys,
    onUnRecoverableConfigFileDiagnostic: ({ messageText }) => {
      throw new Error(String(messageText))
    },
  }
  const config = ts.getParsedCommandLineOfConfigFile(path.join(src, 'tsconfig.ui.json'), {}, host)
  return ts.createProgram({ rootNames: config!.fileNames, options: config!.options })
}

/**
 * Returns the `status` property that a property access or destructuring pattern reads. Undefined
 * for any other node.
 */
function statusRead(node: ts.Node, checker: ts.TypeChecker): ts.Symbol | undefined {
  if (ts.isPropertyAccessExpression(node)) {
    return node.name.text === 'status' ? checker.getSymbolAtLocation(node.name) : undefined
  }
  if (!ts.isBindingElement(node) || !ts.isObjectBindingPattern(node.parent)) return undefined
  if ((node.propertyName ?? node.name).getText() !== 'status') return undefined
  return checker.getTypeAtLocation(node.parent).getProperty('status')
}

/**
 * Whether a `status` property belongs to a Kubernetes object or condition. The `status` field of
 * the API server's `Status` response does not count.
 */
function isObjectStatus(property: ts.Symbol | undefined): boolean {
  return (property?.declarations ?? []).some((declaration) => {
    const file = pathInSrc(declaration.getSourceFile().fileName)
    const owner = declaration.parent
    const isStatusResponse = ts.isInterfaceDeclaration(owner) && owner.name.text === 'Status'
    return file.startsWith('api/generated/') && !isStatusResponse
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

function readingsIn(file: ts.SourceFile, checker: ts.TypeChecker): readonly string[] {
  const found: string[] = []
  const visit = (node: ts.Node): void => {
    if (isObjectStatus(statusRead(node, checker)) || importsConditions(node)) {
      const { line } = file.getLineAndCharacterOfPosition(node.getStart())
      found.push(`${pathInSrc(file.fileName)}:${line + 1}: ${node.getText()}`)
    }
    ts.forEachChild(node, visit)
  }
  visit(file)
  return found
}

it('the page reads the status of objects only in ui/kinds', () => {
  const program = pageProgram()
  const checker = program.getTypeChecker()
  const readings = program
    .getSourceFiles()
    .filter(({ fileName }) => pathInSrc(fileName).startsWith('ui/'))
    .flatMap((file) => readingsIn(file, checker))
    // The session reads a CRD's Established condition to start a watch, and never shows it.
    .filter((reading) => !reading.startsWith('ui/session/objects/lazy-reflectors.ts:'))
  const [inside, outside] = [true, false].map((isInside) =>
    readings.filter((reading) => reading.startsWith('ui/kinds/') === isInside),
  )
  expect(outside).toEqual([])
  expect(inside).not.toEqual([])
})
