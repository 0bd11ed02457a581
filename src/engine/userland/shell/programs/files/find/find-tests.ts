import { type Micros, seconds } from '../../../../../sim/time'
import { Expression } from '../../../../../std/regex/expression'
import { fileSize } from '../../../../files/extents'
import { isBlockDevice, isSocket } from '../../../../files/node'
import { executeAccess, readAccess, writeAccess } from '../../../../files/user'
import { Accounts } from '../../../accounts'
import { matches } from '../../../language/pattern'
import { linkCountOf, sizeOf } from '../file-attributes'
import { parseMode } from '../mode'
import {
  alwaysTrue,
  type ExpressionReader,
  FindExpressionError,
  type FindPredicate,
  type FoundFile,
} from './find-search'

type Check = (found: FoundFile) => boolean

/**
 * Parses a `find` test or global option, such as `-name` or `-maxdepth`. Undefined if `primary` is
 * neither.
 */
export function parseTest(primary: string, reader: ExpressionReader): FindPredicate | undefined {
  const parse = tests[primary]
  if (!parse) return undefined
  const check = parse(reader, primary)
  if (check === undefined) return alwaysTrue
  // biome-ignore lint/correctness/useYield: a predicate is a task, but a test never waits
  return function* (found) {
    return check(found)
  }
}

/**
 * The parsers of find's tests and global options, by name. A parser returns undefined for a primary
 * that is always true.
 */
const tests: {
  readonly [primary: string]: (reader: ExpressionReader, primary: string) => Check | undefined
} = {
  '-name': byPattern(({ name }) => name),
  '-iname': byPattern(({ name }) => name, true),
  '-path': byPattern(({ path }) => path),
  '-wholename': byPattern(({ path }) => path),
  '-ipath': byPattern(({ path }) => path, true),
  '-lname': byPattern(({ node }) => (node.type === 'link' ? node.target : '')),
  '-regex': byRegex(false),
  '-iregex': byRegex(true),
  '-type': parseType,
  '-size': parseSizeTest,
  '-empty':
    () =>
    ({ node }) =>
      node.type === 'folder'
        ? node.entries.size === 0
        : node.type === 'file' && fileSize(node) === 0,
  '-mtime': byAge(86_400),
  '-ctime': byAge(86_400),
  '-atime': byAge(86_400),
  '-mmin': byAge(60),
  '-cmin': byAge(60),
  '-amin': byAge(60),
  '-newer': parseNewer,
  '-perm': parsePerm,
  '-user': parseUser,
  '-group': parseGroup,
  '-uid': (reader, primary) => numericCheck(reader.value(primary), ({ node }) => node.uid),
  '-gid': (reader, primary) => numericCheck(reader.value(primary), ({ node }) => node.gid),
  '-links': (reader, primary) =>
    numericCheck(reader.value(primary), ({ node }) => linkCountOf(node)),
  '-nouser':
    ({ process }) =>
    ({ node }) =>
      !new Accounts(process.files).user(node.uid),
  '-nogroup':
    ({ process }) =>
    ({ node }) =>
      !new Accounts(process.files).group(node.gid),
  '-readable':
    ({ process }) =>
    ({ path }) =>
      process.files.canAccess(path, readAccess),
  '-writable':
    ({ process }) =>
    ({ path }) =>
      process.files.canAccess(path, writeAccess),
  '-executable':
    ({ process }) =>
    ({ path }) =>
      process.files.canAccess(path, executeAccess),
  '-true': () => undefined,
  '-false': () => () => false,
  '-maxdepth': (reader, primary) => {
    reader.search.depthMax = parseDepth(reader, primary)
    return undefined
  },
  '-mindepth': (reader, primary) => {
    reader.search.depthMin = parseDepth(reader, primary)
    return undefined
  },
  '-depth': ({ search }) => {
    search.isDepthFirst = true
    return undefined
  },
  '-follow': ({ search }) => {
    search.followsSymlinks = true
    return undefined
  },
  '-xdev': () => undefined,
  '-mount': () => undefined,
}

function parseDepth(reader: ExpressionReader, primary: string): number {
  const text = reader.value(primary)
  if (/^\d+$/.test(text)) return Number(text)
  const gnuMessage = `Expected a positive decimal integer argument to ${primary}, but got '${text}'`
  throw new FindExpressionError(
    reader.process.style === 'gnu' ? gnuMessage : `invalid number '${text}'`,
  )
}

function byPattern(subjectOf: (found: FoundFile) => string, ignoresCase = false) {
  return (reader: ExpressionReader, primary: string): Check => {
    const pattern = reader.value(primary)
    if (!ignoresCase) return (found) => matches(pattern, subjectOf(found))
    return (found) => matches(pattern.toLowerCase(), subjectOf(found).toLowerCase())
  }
}

/**
 * Returns the parser of `-regex` or `-iregex`. The whole path must match, and groups and
 * alternatives are written `\(` and `\|`.
 */
function byRegex(ignoreCase: boolean) {
  return (reader: ExpressionReader, primary: string): Check => {
    const pattern = reader.value(primary)
    const source = pattern.replace(/\\?[(){}|]/g, (sign) =>
      sign.startsWith('\\') ? sign.slice(1) : `\\${sign}`,
    )
    const regex = Expression.compile(source, { kind: 'extended', ignoreCase, whole: 'line' })
    if (regex instanceof Expression) return ({ path }) => regex.exec(path) !== undefined
    const gnuMessage = `failed to compile regular expression '${pattern}': ${regex.message}`
    const busyboxMessage = `bad regex '${pattern}': ${regex.message}`
    throw new FindExpressionError(reader.process.style === 'gnu' ? gnuMessage : busyboxMessage)
  }
}

const types: { readonly [letter: string]: string } = {
  f: 'file',
  d: 'folder',
  l: 'link',
  c: 'device',
  b: '',
  p: '',
  s: '',
}

function parseType(reader: ExpressionReader, primary: string): Check {
  const isGnu = reader.process.style === 'gnu'
  const text = reader.value(primary)
  const letters = isGnu ? text.split(',') : [text]
  const invalid = letters.find((letter) => types[letter] === undefined)
  if (invalid !== undefined) {
    const gnuMessage = `Unknown argument to -type: ${invalid}`
    throw new FindExpressionError(
      isGnu ? gnuMessage : `invalid argument '${invalid}' to '${primary}'`,
    )
  }
  return ({ node }) =>
    isSocket(node)
      ? letters.includes('s')
      : letters.some((letter) =>
          isBlockDevice(node) ? letter === 'b' : types[letter] === node.type,
        )
}

/**
 * Parses a numeric argument of `find`: `+5` matches more than 5, `-5` less than 5, and `5` exactly
 * 5.
 */
function numericCheck(text: string, count: (found: FoundFile) => number): Check {
  const [, sign, digits] = /^([-+]?)(\d+)/.exec(text) ?? []
  const expected = Number(digits)
  return (found) => {
    const value = count(found)
    return sign === '+' ? value > expected : sign === '-' ? value < expected : value === expected
  }
}

const units: { readonly [letter: string]: number } = {
  '': 512,
  b: 512,
  c: 1,
  w: 2,
  k: 1 << 10,
  M: 1 << 20,
  G: 1 << 30,
}

function parseSizeTest(reader: ExpressionReader, primary: string): Check {
  const text = reader.value(primary)
  const [, number, letter = ''] = /^([-+]?\d+)([a-zA-Z]?)$/.exec(text) ?? []
  const isGnu = reader.process.style === 'gnu'
  const unit = isGnu || !'MG'.includes(letter) || letter === '' ? units[letter] : undefined
  if (number === undefined || unit === undefined) {
    const gnuMessage = `invalid -size type \`${text.at(-1)}'`
    throw new FindExpressionError(
      isGnu ? gnuMessage : `invalid number '${text.replace(/^[-+]/, '')}'`,
    )
  }
  return numericCheck(number, ({ node }) => Math.ceil(sizeOf(node) / unit))
}

/**
 * Returns the parser of a test such as `-mtime`, which counts a file's age in units of
 * `unitSeconds`.
 */
function byAge(unitSeconds: number) {
  return (reader: ExpressionReader, primary: string): Check => {
    const now = reader.process.computer.now()
    const age = (modified: Micros) => Math.floor((now - modified) / seconds(unitSeconds))
    return numericCheck(reader.value(primary), ({ node }) => age(node.modified))
  }
}

function parseNewer(reader: ExpressionReader, primary: string): Check {
  const path = reader.value(primary)
  const found = reader.process.files.stat(path)
  if (found.ok) return ({ node }) => node.modified > found.value.modified
  const name = reader.process.style === 'gnu' ? `'${path}'` : `can't stat '${path}'`
  throw new FindExpressionError(`${name}: No such file or directory`)
}

/**
 * Parses `-perm`: `644` matches exactly that mode, `-600` all of those bits, and `/111` any of
 * them.
 */
function parsePerm(reader: ExpressionReader, primary: string): Check {
  const text = reader.value(primary)
  const [, sign, modeSpec = ''] = /^([-/+]?)(.*)$/.exec(text) ?? []
  const mode = parseMode(modeSpec, 0)?.(0, false)
  if (mode === undefined) {
    const gnuMessage = `invalid mode '${text}'`
    throw new FindExpressionError(gnuMessage)
  }
  return ({ node }) => {
    if (sign === '') return (node.mode & 0o7777) === mode
    return sign === '-' ? (node.mode & mode) === mode : mode === 0 || (node.mode & mode) !== 0
  }
}

function parseUser(reader: ExpressionReader, primary: string): Check {
  const name = reader.value(primary)
  const uid = new Accounts(reader.process.files).userNamed(name)?.uid ?? Number(name || Number.NaN)
  if (!Number.isNaN(uid)) return ({ node }) => node.uid === uid
  const gnuMessage = `'${name}' is not the name of a known user`
  throw new FindExpressionError(
    reader.process.style === 'gnu' ? gnuMessage : `unknown user ${name}`,
  )
}

function parseGroup(reader: ExpressionReader, primary: string): Check {
  const name = reader.value(primary)
  const gid = new Accounts(reader.process.files).groupNamed(name)?.gid ?? Number(name || Number.NaN)
  if (!Number.isNaN(gid)) return ({ node }) => node.gid === gid
  const gnuMessage = `'${name}' is not the name of an existing group`
  throw new FindExpressionError(
    reader.process.style === 'gnu' ? gnuMessage : `unknown group ${name}`,
  )
}
