import { type Micros, seconds } from '../../../../sim/time'
import { executeAccess, readAccess, writeAccess } from '../../../files/user'
import { Expression } from '../../../regex/expression'
import { Accounts } from '../../accounts'
import { matches } from '../../language/pattern'
import { always, ExpressionFault, type Found, type Test, type Words } from './find-search'
import { parseMode } from './mode'
import { linksOf, sizeOf } from './node-facts'

type Check = (found: Found) => boolean

/**
 * Parses a `find` test or global option, such as `-name` or `-maxdepth`. Undefined if `primary` is
 * neither.
 */
export function newTest(word: string, words: Words): Test | undefined {
  const make = tests[word]
  if (!make) return undefined
  const check = make(words, word)
  if (check === undefined) return always
  // biome-ignore lint/correctness/useYield: a predicate is a task, but a test never waits
  return function* (found) {
    return check(found)
  }
}

/**
 * The parsers of find's tests and global options, by name. A parser returns undefined for a primary
 * that is always true.
 */
const tests: { readonly [word: string]: (words: Words, word: string) => Check | undefined } = {
  '-name': byPattern(({ name }) => name),
  '-iname': byPattern(({ name }) => name, true),
  '-path': byPattern(({ path }) => path),
  '-wholename': byPattern(({ path }) => path),
  '-ipath': byPattern(({ path }) => path, true),
  '-lname': byPattern(({ node }) => (node.type === 'link' ? node.target : '')),
  '-regex': byRegex(false),
  '-iregex': byRegex(true),
  '-type': ofType,
  '-size': ofSize,
  '-empty':
    () =>
    ({ node }) =>
      node.type === 'folder'
        ? node.entries.size === 0
        : node.type === 'file' && node.content === '',
  '-mtime': byAge(86_400),
  '-ctime': byAge(86_400),
  '-atime': byAge(86_400),
  '-mmin': byAge(60),
  '-cmin': byAge(60),
  '-amin': byAge(60),
  '-newer': newer,
  '-perm': ofMode,
  '-user': ofUser,
  '-group': ofGroup,
  '-uid': (words, word) => counted(words.value(word), ({ node }) => node.uid),
  '-gid': (words, word) => counted(words.value(word), ({ node }) => node.gid),
  '-links': (words, word) => counted(words.value(word), ({ node }) => linksOf(node)),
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
  '-maxdepth': (words, word) => {
    words.search.depthMax = depthOf(words, word)
    return undefined
  },
  '-mindepth': (words, word) => {
    words.search.depthMin = depthOf(words, word)
    return undefined
  },
  '-depth': ({ search }) => {
    search.isDeepFirst = true
    return undefined
  },
  '-follow': ({ search }) => {
    search.follows = true
    return undefined
  },
  '-xdev': () => undefined,
  '-mount': () => undefined,
}

function depthOf(words: Words, word: string): number {
  const text = words.value(word)
  if (/^\d+$/.test(text)) return Number(text)
  const gnu = `Expected a positive decimal integer argument to ${word}, but got '${text}'`
  throw new ExpressionFault(words.process.style === 'gnu' ? gnu : `invalid number '${text}'`)
}

function byPattern(of: (found: Found) => string, ignoresCase = false) {
  return (words: Words, word: string): Check => {
    const pattern = words.value(word)
    if (!ignoresCase) return (found) => matches(pattern, of(found))
    return (found) => matches(pattern.toLowerCase(), of(found).toLowerCase())
  }
}

/**
 * Returns the parser of `-regex` or `-iregex`. The whole path must match, and groups and
 * alternatives are written `\(` and `\|`.
 */
function byRegex(ignoreCase: boolean) {
  return (words: Words, word: string): Check => {
    const pattern = words.value(word)
    const source = pattern.replace(/\\?[(){}|]/g, (sign) =>
      sign.startsWith('\\') ? sign.slice(1) : `\\${sign}`,
    )
    const regex = Expression.compile(source, { kind: 'extended', ignoreCase, whole: 'line' })
    if (regex instanceof Expression) return ({ path }) => regex.exec(path) !== undefined
    const gnu = `failed to compile regular expression '${pattern}': ${regex.message}`
    const busybox = `bad regex '${pattern}': ${regex.message}`
    throw new ExpressionFault(words.process.style === 'gnu' ? gnu : busybox)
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

function ofType(words: Words, word: string): Check {
  const isGnu = words.process.style === 'gnu'
  const text = words.value(word)
  const letters = isGnu ? text.split(',') : [text]
  const wrong = letters.find((letter) => types[letter] === undefined)
  if (wrong !== undefined) {
    const gnu = `Unknown argument to -type: ${wrong}`
    throw new ExpressionFault(isGnu ? gnu : `invalid argument '${wrong}' to '${word}'`)
  }
  return ({ node }) => letters.some((letter) => types[letter] === node.type)
}

/**
 * Parses a numeric argument of `find`: `+5` matches more than 5, `-5` less than 5, and `5` exactly
 * 5.
 */
function counted(text: string, count: (found: Found) => number): Check {
  const [, sign, digits] = /^([-+]?)(\d+)/.exec(text) ?? []
  const wanted = Number(digits)
  return (found) => {
    const value = count(found)
    return sign === '+' ? value > wanted : sign === '-' ? value < wanted : value === wanted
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

function ofSize(words: Words, word: string): Check {
  const text = words.value(word)
  const [, number, letter = ''] = /^([-+]?\d+)([a-zA-Z]?)$/.exec(text) ?? []
  const isGnu = words.process.style === 'gnu'
  const unit = isGnu || !'MG'.includes(letter) || letter === '' ? units[letter] : undefined
  if (number === undefined || unit === undefined) {
    const gnu = `invalid -size type \`${text.at(-1)}'`
    throw new ExpressionFault(isGnu ? gnu : `invalid number '${text.replace(/^[-+]/, '')}'`)
  }
  return counted(number, ({ node }) => Math.ceil(sizeOf(node) / unit))
}

/**
 * Returns the parser of a test such as `-mtime`, which counts a file's age in units of
 * `unitSeconds`.
 */
function byAge(unit: number) {
  return (words: Words, word: string): Check => {
    const now = words.process.computer.now()
    const age = (modified: Micros) => Math.floor((now - modified) / seconds(unit))
    return counted(words.value(word), ({ node }) => age(node.modified))
  }
}

function newer(words: Words, word: string): Check {
  const path = words.value(word)
  const found = words.process.files.stat(path)
  if (found.ok) return ({ node }) => node.modified > found.value.modified
  const name = words.process.style === 'gnu' ? `'${path}'` : `can't stat '${path}'`
  throw new ExpressionFault(`${name}: No such file or directory`)
}

/**
 * Parses `-perm`: `644` matches exactly that mode, `-600` all of those bits, and `/111` any of
 * them.
 */
function ofMode(words: Words, word: string): Check {
  const text = words.value(word)
  const [, sign, rest = ''] = /^([-/+]?)(.*)$/.exec(text) ?? []
  const mode = parseMode(rest, 0)?.(0, false)
  if (mode === undefined) {
    const gnu = `invalid mode '${text}'`
    throw new ExpressionFault(gnu)
  }
  return ({ node }) => {
    if (sign === '') return (node.mode & 0o7777) === mode
    return sign === '-' ? (node.mode & mode) === mode : mode === 0 || (node.mode & mode) !== 0
  }
}

function ofUser(words: Words, word: string): Check {
  const name = words.value(word)
  const uid = new Accounts(words.process.files).userNamed(name)?.uid ?? Number(name || Number.NaN)
  if (!Number.isNaN(uid)) return ({ node }) => node.uid === uid
  const gnu = `'${name}' is not the name of a known user`
  throw new ExpressionFault(words.process.style === 'gnu' ? gnu : `unknown user ${name}`)
}

function ofGroup(words: Words, word: string): Check {
  const name = words.value(word)
  const gid = new Accounts(words.process.files).groupNamed(name)?.gid ?? Number(name || Number.NaN)
  if (!Number.isNaN(gid)) return ({ node }) => node.gid === gid
  const gnu = `'${name}' is not the name of an existing group`
  throw new ExpressionFault(words.process.style === 'gnu' ? gnu : `unknown group ${name}`)
}
