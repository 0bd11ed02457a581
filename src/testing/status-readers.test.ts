import path from 'node:path'
import ts from 'typescript'
import { expect, it } from 'vitest'

const src = path.resolve(import.meta.dirname, '..')

/** The page without its tests, with its types. */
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

/** The property called `status` that an expression or a pattern reads, if it does. */
function statusRead(node: ts.Node, checker: ts.TypeChecker): ts.Symbol | undefined {
  if (ts.isPropertyAccessExpression(node)) {
    return node.name.text === 'status' ? checker.getSymbolAtLocation(node.name) : undefined
  }
  if (!ts.isBindingElement(node) || !ts.isObjectBindingPattern(node.parent)) return undefined
  if ((node.propertyName ?? node.name).getText() !== 'status') return undefined
  return checker.getTypeAtLocation(node.parent).getProperty('status')
}

/** Whether a property is a kind's, or a condition's: the API server's answers have one, too. */
function isOfKind(property: ts.Symbol | undefined): boolean {
  return (property?.declarations ?? []).some((declaration) => {
    const file = path.relative(src, declaration.getSourceFile().fileName)
    const owner = declaration.parent
    const isAnswer = ts.isInterfaceDeclaration(owner) && owner.name.text === 'Status'
    return file.startsWith('api/generated/') && !isAnswer
  })
}

/** The functions of api/machinery/conditions read the status for their caller. */
function importsConditions(node: ts.Node): boolean {
  return (
    ts.isImportDeclaration(node) && node.moduleSpecifier.getText().includes('/machinery/conditions')
  )
}

function readingsIn(file: ts.SourceFile, checker: ts.TypeChecker): readonly string[] {
  const found: string[] = []
  const look = (node: ts.Node): void => {
    if (isOfKind(statusRead(node, checker)) || importsConditions(node)) {
      const { line } = file.getLineAndCharacterOfPosition(node.getStart())
      found.push(`${path.relative(src, file.fileName)}:${line + 1}: ${node.getText()}`)
    }
    ts.forEachChild(node, look)
  }
  look(file)
  return found
}

it('reads the status of an object nowhere in the page but in ui/kinds', () => {
  const program = pageProgram()
  const checker = program.getTypeChecker()
  const readings = program
    .getSourceFiles()
    .filter(({ fileName }) => path.relative(src, fileName).startsWith('ui/'))
    .flatMap((file) => readingsIn(file, checker))
  const [inside, outside] = [true, false].map((isInside) =>
    readings.filter((reading) => reading.startsWith('ui/kinds/') === isInside),
  )
  expect(outside).toEqual([])
  expect(inside).not.toEqual([])
}, 180_000)
