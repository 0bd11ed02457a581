// A class's code and secret, which are all that the relay stores, and the tokens signed with them.
import { createHash, createHmac, timingSafeEqual } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { isPlainObject } from '#engine/std/plain-object'
import { CODE_LENGTH, normalizeCode, randomCode, toCode } from '#teaching/live-class/code'
import { parseJson } from '#teaching/live-class/messages'
import { cacheDirectory, renameFile, writePrivateFile } from '../cache-directory'
import { CommandError, UsageError } from '../command-line'
import { command } from '../invocation'

/** In characters of five bits. */
const SECRET_LENGTH = 32
const ID_LENGTH = 16
const CLASS_NAME_LENGTH_MAX = 40

/** Takes the same time wherever the texts differ. */
function isSame(a: string, b: string): boolean {
  const digestOf = (text: string) => createHash('sha256').update(text).digest()
  return timingSafeEqual(digestOf(a), digestOf(b))
}

export class ClassCredentials {
  readonly code: string
  readonly secret: string

  constructor(code = randomCode(CODE_LENGTH), secret = randomCode(SECRET_LENGTH)) {
    this.code = code
    this.secret = secret
  }

  get classId(): string {
    return this.#sign('class').slice(0, CODE_LENGTH)
  }

  isSecret(secret: string): boolean {
    return isSame(secret, this.secret)
  }

  /** Returns the id of the student with this key. Undefined if the code is wrong. */
  idForJoin(code: string, key: string): string | undefined {
    const isRight = isSame(normalizeCode(code), this.code)
    return isRight ? this.#sign(`id ${key}`).slice(0, ID_LENGTH) : undefined
  }

  tokenFor(id: string): string {
    return `${id}.${this.#sign(`token ${id}`)}`
  }

  /** Undefined unless the token was signed with this class's secret. */
  idOfToken(token: string): string | undefined {
    const id = token.slice(0, ID_LENGTH)
    return isSame(token, this.tokenFor(id)) ? id : undefined
  }

  #sign(text: string): string {
    return toCode(createHmac('sha256', this.secret).update(text).digest())
  }
}

/** Returns the name in lowercase, as some file systems ignore case. `''` is the class without a name. */
export function parseClassName(words: readonly string[]): string {
  const name = words.join(' ').normalize().toLowerCase()
  if (/^[\p{L}\p{M}\p{N}_-]*$/u.test(name) && name.length <= CLASS_NAME_LENGTH_MAX) return name
  throw new UsageError(
    `a class's name must be at most ${CLASS_NAME_LENGTH_MAX} letters, digits and dashes, such as monday, not "${name}"`,
  )
}

const fileOf = (name: string) => path.join(cacheDirectory(), `class${name && `-${name}`}.json`)

/** Gives a stored class an unused name, and prints how to start it again. */
function keepReplacedClass(name: string): void {
  const prefix = name && `${name.slice(0, CLASS_NAME_LENGTH_MAX - '-old-9999'.length)}-`
  let kept = `${prefix}old-1`
  for (let number = 2; fs.existsSync(fileOf(kept)); number++) kept = `${prefix}old-${number}`
  try {
    renameFile(fileOf(name), fileOf(kept))
  } catch (error) {
    throw new CommandError(`can't keep the previous class: ${(error as Error).message}`)
  }
  console.log(`The previous class is kept. To get it back, run: ${command('class')} ${kept}`)
}

/** Returns the stored class, so that its links survive a restart, or else stores a new one. */
export function loadCredentials(name: string, isNew = false): ClassCredentials {
  const file = fileOf(name)
  const stored = isNew ? undefined : readCredentials(file)
  if (stored) return stored
  if (fs.existsSync(file)) keepReplacedClass(name)
  console.log(`This is a new class, stored in ${file}.`)
  const credentials = new ClassCredentials()
  try {
    writePrivateFile(file, JSON.stringify(credentials))
  } catch (error) {
    console.error(`The links will change at the next start: ${(error as Error).message}`)
  }
  return credentials
}

/** Undefined if the file is missing or damaged, which it reports. */
function readCredentials(file: string): ClassCredentials | undefined {
  let stored: unknown
  try {
    stored = parseJson(fs.readFileSync(file, 'utf8'))
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined
  }
  const { code, secret } = isPlainObject(stored) ? stored : {}
  if (isCode(code, CODE_LENGTH) && isCode(secret, SECRET_LENGTH)) {
    return new ClassCredentials(code, secret)
  }
  console.error(`Can't read ${file}, so this is a new class with new links.`)
  return undefined
}

const isCode = (value: unknown, length: number): value is string =>
  typeof value === 'string' && value.length === length && /^[\da-z]+$/.test(value)
