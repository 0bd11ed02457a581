// Every option in a program's table is read by the program, or is declared as
// `refused`, `ignored` or `redundant`. A program also reads all its operands, or declares `operandsMax`.

import fs from 'node:fs'
import path from 'node:path'
import * as ts from 'typescript/ast'
import { expect, it } from 'vitest'
import { optionEntries, optionNames } from '#engine/api/machinery/not-simulated'
import { unreadFlags } from '#engine/terminal-tools/login/etcd/command-line'
import { etcdctl, etcdutl } from '#engine/terminal-tools/login/etcd/tools'
import * as servers from '#engine/userland/images/servers/option-support'
import { curlSupport } from '#engine/userland/shell/programs/network/curl/options'
import { digSupport } from '#engine/userland/shell/programs/network/dig'
import { opensslSupport } from '#engine/userland/shell/programs/network/openssl/openssl'
import { sourceFilesAt, unreadOptions } from './option-reads'
import { descendantsOf, lineOf, parseSource } from './syntax-tree'

function propertyOf(node: ts.Node | undefined, name: string): ts.Expression | undefined {
  if (!node || !ts.isObjectLiteralExpression(node)) return undefined
  const assignments = node.properties.filter(ts.isPropertyAssignment)
  return assignments.find((property) => property.name.getText() === name)?.initializer
}

/** Returns the literal text of a string or a template, without its substitutions. */
const textOf = (node: ts.Node | undefined): string =>
  node
    ? descendantsOf(node)
        .flatMap((part) =>
          ts.isLiteralExpression(part) || ts.isTemplateLiteralToken(part) ? part.text : [],
        )
        .join(' ')
    : ''

/** Returns the options of a table and of its GNU variant, named as in `Options.entries`. */
function acceptedOptions(table: ts.Node | undefined): string[] {
  const long = propertyOf(table, 'long')
  const entries = long && ts.isObjectLiteralExpression(long) ? long.properties : []
  const longOnly = entries.flatMap((entry) =>
    ts.isPropertyAssignment(entry) && /^:*$/.test(textOf(entry.initializer))
      ? [(entry.name as ts.Identifier).text]
      : [],
  )
  const letters = textOf(propertyOf(table, 'short')).match(/[^:+ ]/g) ?? []
  return table ? [...letters, ...longOnly, ...acceptedOptions(propertyOf(table, 'gnu'))] : []
}

/** A cobra command also has a `short`, but that is a sentence. */
const isTable = (node: ts.Node): boolean =>
  propertyOf(node, 'short')?.getText().includes(' ') === false &&
  !(ts.isPropertyAssignment(node.parent) && node.parent.name.getText() === 'gnu')

const optionMethod = /(^|\.)(has|values?|last)$/
const readsComputedNames = (statement: ts.Node): boolean =>
  /\.(has|values?|last)\((\.\.\.|\w)|(options|given)\.entries/.test(statement.getText())

/**
 * Returns the names that a statement passes to the methods of `Options`. If it also computes names,
 * all its strings count, and the letters in its lists, character classes and `constants`.
 */
function namesReadIn(statement: ts.Node, constants: readonly ts.Node[]): string[] {
  const isArgument = ({ parent }: ts.Node) =>
    ts.isCallExpression(parent) && optionMethod.test(parent.expression.getText())
  const nodes = descendantsOf(statement)
  const strings = nodes.filter(ts.isStringLiteral)
  if (!readsComputedNames(statement)) return strings.filter(isArgument).map(textOf)
  const lists = statement.getText().matchAll(/(?:\.\.\.|[^.]has\()'(\w+)'|\/\^\[(\w+)\]\$/g)
  const keys = constants.flatMap((constant) => constant.getText().match(/\b\w\b/g) ?? [])
  const letters = [...lists].flatMap(([, list, characters]) => [...(list ?? characters ?? '')])
  return [...strings.map(textOf), ...letters, ...keys]
}

/**
 * Whether a statement takes the operands as a list, or names an `extra` one in order to reject it.
 * Code that picks operands by position doesn't read those that follow.
 */
function readsAllOperands(statement: ts.Node): boolean {
  const byPosition =
    /\[(?:(?!\.\.\.|extra)[^[\]])*\] =\s+(options\.)?operands(?!\.filter)|operands(\[|\.(at|find)\(|\.length [=>]=* 0)|\{ operands \} =/g
  return /\boperands\b/.test(
    statement
      .getText()
      .replace(/^\s*(\/\/|\*).*/gm, '')
      .replace(byPosition, ''),
  )
}

/** The top-level statements of a set of files, and which of them refer to each other. */
class Statements {
  readonly all: readonly ts.Statement[]
  readonly #byName = new Map<string, ts.Statement>()
  readonly #references = new Map<ts.Statement, ts.Statement[]>()

  constructor(files: readonly (readonly [name: string, text: string])[]) {
    const parsed = files.map(([name, text]) => parseSource(name, text))
    this.all = parsed.flatMap(({ statements }) => statements)
    for (const statement of this.all) {
      const declarations = ts.isVariableStatement(statement)
        ? statement.declarationList.declarations
        : [statement as ts.FunctionDeclaration]
      for (const { name } of declarations) {
        if (name)
          this.#byName.set(`${statement.getSourceFile().fileName}#${name.getText()}`, statement)
      }
    }
    for (const statement of this.all.filter(ts.isImportDeclaration)) {
      const { fileName } = statement.getSourceFile()
      const from = path.posix.join(fileName, '..', `${textOf(statement.moduleSpecifier)}.ts`)
      for (const { name } of descendantsOf(statement).filter(ts.isImportSpecifier)) {
        const target = this.#byName.get(`${from}#${name.text}`)
        if (target) this.#byName.set(`${fileName}#${name.text}`, target)
      }
    }
  }

  referencesOf(statement: ts.Statement): ts.Statement[] {
    const { fileName } = statement.getSourceFile()
    const find = (name: string) => this.#byName.get(`${fileName}#${name}`) ?? []
    const found =
      this.#references.get(statement) ??
      [...new Set(statement.getText().match(/\w+/g))].flatMap(find)
    this.#references.set(statement, found)
    return found
  }

  namesReadIn(statement: ts.Statement): string[] {
    if (!/\.(has|values?|last|entries)\b/.test(statement.getText())) return []
    const isConstant = (other: ts.Statement) =>
      other !== statement && ts.isVariableStatement(other) && !other.getText().includes('short:')
    return namesReadIn(statement, this.referencesOf(statement).filter(isConstant))
  }

  /** Returns the statements in the same file that use a table, and all code that they reach. */
  programOf(table: ts.Statement): ts.Statement[] {
    const users = table
      .getSourceFile()
      .statements.filter(
        (other) => !ts.isImportDeclaration(other) && this.referencesOf(other).includes(table),
      )
    const reached = new Set([table, ...users])
    for (const statement of reached)
      for (const next of this.referencesOf(statement)) reached.add(next)
    return [...reached]
  }
}

/** Returns a line for each table that has ignored options, or that declares ones that it lacks. */
function findFaults(files: readonly (readonly [name: string, text: string])[]): string[] {
  const statements = new Statements(files)
  const withTables = statements.all.filter((statement) => statement.getText().includes('short:'))
  return withTables.flatMap((statement) =>
    descendantsOf(statement)
      .filter(isTable)
      .flatMap((table) => {
        const declared = ['refused', 'ignored', 'redundant'].flatMap((list) => [
          ...optionEntries(textOf(propertyOf(table, list))).keys(),
        ])
        const program = statements.programOf(statement)
        const read = program.flatMap((other) => statements.namesReadIn(other))
        const isParser = (other: ts.Node) =>
          /\/shell\/(options|getopt)\.ts$/.test(other.getSourceFile().fileName)
        const handlesOperands =
          propertyOf(table, 'operandsMax') ||
          !propertyOf(table, 'usage') ||
          !program.some(
            (other) => !isParser(other) && /parse(Options|ProgramFlags)\(/.test(other.getText()),
          ) ||
          program.some((other) => !isParser(other) && readsAllOperands(other))
        const accepted = acceptedOptions(table)
        const ignored = accepted.filter((name) => !read.includes(name) && !declared.includes(name))
        const unknown = declared.filter((name) => !accepted.includes(name))
        const place = `${table.getSourceFile().fileName.split('/src/').at(-1)}:${lineOf(table)}`
        return [
          ...(ignored.length > 0 ? [`${place} ignores ${ignored.join(' ')}`] : []),
          ...(handlesOperands ? [] : [`${place} ignores operands`]),
          ...(unknown.length > 0 ? [`${place} lacks ${unknown.join(' ')}`] : []),
        ]
      }),
  )
}

it('finds an option that only another program reads', () => {
  const code = `const rules = { short: 'ab:cd', gnu: { long: { all: 'a', fast: '' } }, redundant: 'c z' }
    function one(process) { return helper(parseOptions(process, rules)) }
    function helper(options) { return options.has('a') || options.value('b') === 'd' }
    function other(options) { return options.has('fast') }`
  expect(findFaults([['/src/x.ts', code]])).toEqual(['x.ts:1 ignores d fast', 'x.ts:1 lacks z'])
})

it.each([
  ['', 'options.operands.map(print)', []],
  ['', 'const [name, extra] = options.operands', []],
  ['operandsMax: 1', 'const [name] = options.operands', []],
  ['', 'const [name] = options.operands', ['x.ts:1 ignores operands']],
  ['', 'print(options.operands[0])', ['x.ts:1 ignores operands']],
  ['', '', ['x.ts:1 ignores operands']],
])('checks the operands of a table with "%s" and the code "%s"', (declared, body, faults) => {
  const code = `const rules = { short: '', usage: '', ${declared} }
    function one(process) { const options = parseOptions(process, rules); ${body} }`
  expect(findFaults([['/src/x.ts', code]])).toEqual(faults)
})

it('no program ignores an option or an operand silently', () => {
  const files = [
    'engine/userland',
    'engine/terminal-tools/login',
    'engine/terminal-tools/workstation',
  ]
    .flatMap(sourceFilesAt)
    .map((name) => [name, fs.readFileSync(name, 'utf8')] as const)
    .filter(([, text]) => /short:|[oO]ptions\.|operands/.test(text))
  expect(findFaults(files)).toEqual([])
})

it.each([
  ['shell/programs/network/curl', curlSupport],
  ['shell/programs/network/dig.ts', digSupport],
  ['shell/programs/network/openssl', opensslSupport],
  ['images/nginx', servers.nginxSupport],
  ['images/apache/httpd.ts', servers.httpdSupport],
  ['images/redis', servers.redisSupport],
  ['images/agnhost images/programs/go-stress.ts', servers.agnhostSupport],
])('%s reads the options that its table calls simulated', (places, { simulated }) => {
  expect(
    unreadOptions(
      simulated,
      places.split(' ').map((place) => `engine/userland/${place}`),
    ),
  ).toEqual([])
})

it("etcd's tools read every flag that their table doesn't list as unread", () => {
  const code = sourceFilesAt('engine/terminal-tools/login/etcd')
    .map((name) => fs.readFileSync(name, 'utf8'))
    .join('')
  const flags = [etcdctl, etcdutl].flatMap(({ globalFlags, commands }) => [
    ...globalFlags,
    ...Object.values(commands).flatMap(({ flags = [] }) => flags),
  ])
  const names = new Set(flags.map(({ name }) => name))
  const isRead = (name = '') => ['(', ', ', '['].some((start) => code.includes(`${start}'${name}'`))
  const listed = optionNames(Object.values(unreadFlags).join(' '))
  expect([...names].filter((name) => !isRead(name)).sort()).toEqual(listed.sort())
})
