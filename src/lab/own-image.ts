import type { Micros } from '../sim/time'
import {
  type Check,
  type Checks,
  faultOf,
  isPlainObject,
  optional,
  size,
  wholeNumber,
} from './checks'
import { durationMax, parseDuration } from './duration'

/** What an image does that nobody here knows, as its author tells it. */
export interface ImageDescription {
  /** Where it listens; without any it serves nobody. */
  readonly ports?: readonly number[]
  /** By path; the longest one that a request's begins with counts. */
  readonly answers?: { readonly [path: string]: PathAnswer }
  /** From its start until it listens: `2s`. */
  readonly startsIn?: string
  /** What it prints then. */
  readonly logs?: string
  /** It ends by itself after that time: `5s`. */
  readonly runsFor?: string
  /** Of that end; alone it means that the program ends at once. */
  readonly exitCode?: number
  /** What it holds: `64Mi`. */
  readonly memory?: string
}

/** In texts `$HOSTNAME`, or any other variable of the container, stands for its value. */
export interface PathAnswer {
  /** 200 unless given. */
  readonly status?: number
  readonly text?: string
}

/** Names that an image gets, as `docker build -t` takes them. */
export interface ImageNames {
  /** `my-app:1.0`; without a tag `latest`. */
  readonly image: string
  /** Further tags of the same image. */
  readonly tags?: readonly string[]
}

const textMax = 65_536
const portsMax = 20
const pathsMax = 100
const tagsMax = 20
const imageNameMax = 255
/** What a build may copy: a page has 40 tabs. */
const contextFilesMax = 100
const contextTextMax = 2 ** 20
const startMicrosMax: Micros = 600_000_000

const part = '[a-z0-9]+(?:(?:\\.|_|__|-+)[a-z0-9]+)*'
const host = '[A-Za-z0-9](?:[A-Za-z0-9.-]*[A-Za-z0-9])?(?::\\d+)?'
const tag = '[A-Za-z0-9_][A-Za-z0-9_.-]{0,127}'
const namePattern = new RegExp(`^(?:${host}/)?${part}(?:/${part})*(?::${tag})?$`)
const tagPattern = new RegExp(`^${tag}$`)

/** As container runtimes read it, without a digest: that comes from what is in an image. */
export const imageName: Check = (value) =>
  typeof value === 'string' && value.length <= imageNameMax && namePattern.test(value)
    ? undefined
    : 'must be an image name in lower case, such as "my-app:1.0"'

const shortText: Check = (value) =>
  typeof value === 'string' && value !== '' && value.length <= textMax
    ? undefined
    : `must be a text of 1 to ${textMax} characters`

/** A list that says something, and nothing twice. */
const listOf =
  (check: Check, max: number, what: string): Check =>
  (value) => {
    const isList = Array.isArray(value) && value.length > 0 && value.length <= max
    const isRight = isList && value.every((one) => check(one) === undefined)
    return isRight && new Set(value).size === value.length
      ? undefined
      : `must be a list of 1 to ${max} ${what}, each once`
  }

const status = wholeNumber(200, 599, 'an HTTP status from 200 to 599')

function answerFault(path: string, answer: unknown): string | undefined {
  if (!path.startsWith('/')) return 'a path begins with "/"'
  if (!isPlainObject(answer)) return 'an answer is an object with a "status" or a "text"'
  return faultOf('it', answer, {
    status: optional(status),
    text: optional((text) => (text === '' ? undefined : shortText(text))),
  })
}

const answers: Check = (value) => {
  const usual = 'must be answers by path, such as {"/": {"status": 200, "text": "hello"}}'
  const paths = isPlainObject(value) ? Object.keys(value) : []
  if (!isPlainObject(value) || paths.length === 0) return usual
  if (paths.length > pathsMax) return `must be answers to at most ${pathsMax} paths`
  for (const path of paths) {
    const fault = answerFault(path, value[path])
    if (fault) return `${usual}; at "${path}": ${fault}`
  }
  return undefined
}

const span =
  (max: Micros, what: string): Check =>
  (value) => {
    const micros = typeof value === 'string' ? parseDuration(value) : undefined
    return micros !== undefined && micros <= max ? undefined : `must be ${what}`
  }

const contextFiles: Check = (value) => {
  const texts = isPlainObject(value) ? Object.values(value) : []
  if (texts.length === 0 || !texts.every((text) => typeof text === 'string')) {
    return 'must be texts by file name, such as {"index.html": "hello"}'
  }
  const length = texts.reduce((sum, text) => sum + text.length, 0)
  return texts.length <= contextFilesMax && length <= contextTextMax
    ? undefined
    : `must be at most ${contextFilesMax} files with ${contextTextMax} characters in all`
}

const names: Checks = {
  image: imageName,
  tags: optional(
    listOf(
      (one) => (typeof one === 'string' && tagPattern.test(one) ? undefined : 'must be a tag'),
      tagsMax,
      'tags, such as "1.1"',
    ),
  ),
}

export const descriptionChecks: Checks = {
  ...names,
  ports: optional(listOf(wholeNumber(1, 65_535), portsMax, 'ports from 1 to 65535')),
  answers: optional(answers),
  startsIn: optional(span(startMicrosMax, 'a duration of at most 10 minutes, such as "2s"')),
  logs: optional(shortText),
  runsFor: optional(span(durationMax, 'a duration of at most 30 days, such as "5s"')),
  exitCode: optional(wholeNumber(0, 255, 'an exit code from 0 to 255')),
  memory: optional(size),
}

export const buildChecks: Checks = {
  ...names,
  dockerfile: shortText,
  files: optional(contextFiles),
}
