// The fields and validators of the `describeImage` and `buildImage` commands.

import type { Micros } from '../../sim/time'
import { isPlainObject } from '../../std/plain-object'
import { type Check, type Checks, integerBetween, optional, size, validateFields } from './checks'
import { dockerBuild } from './docker'
import { durationMax, parseDuration } from './duration'

/** The user's description of how an image behaves, for an image that Kubarium doesn't simulate. */
export interface ImageDescription {
  /** The ports that the program listens on. Without ports, it serves no requests. */
  readonly ports?: readonly number[]
  /** The HTTP responses by path. A request gets the response of the longest matching prefix. */
  readonly answers?: { readonly [path: string]: PathResponse }
  /** The time from the container's start until the program listens, such as `2s`. */
  readonly startsIn?: string
  /** The log output that the program prints once it has started. */
  readonly logs?: string
  /** The time after which the program exits by itself, such as `5s`. */
  readonly runsFor?: string
  /**
   * The program's exit code. If it is set without `runsFor`, the program exits as soon as it has
   * started.
   */
  readonly exitCode?: number
  /** The memory that the program uses, such as `64Mi`. */
  readonly memory?: string
}

/**
 * A described image's HTTP response for one path. In `text`, `$HOSTNAME` and the container's other
 * environment variables are expanded.
 */
export interface PathResponse {
  /** The HTTP status code. Defaults to 200. */
  readonly status?: number
  readonly text?: string
}

/** An image's name and tags, in the format of `docker build -t`. */
export interface ImageNames {
  /** The image's name, such as `my-app:1.0`. The tag defaults to `latest`. */
  readonly image: string
  /** Additional tags for the same image. */
  readonly tags?: readonly string[]
}

const textMax = 65_536
const portsMax = 20
const pathsMax = 100
const tagsMax = 20
const imageNameMax = 255
/** The maximum number of files in a build context. It leaves room for the editor's 40 tabs. */
const contextFilesMax = 100
const contextTextMax = 2 ** 20
const startMicrosMax: Micros = 600_000_000

const part = '[a-z0-9]+(?:(?:\\.|_|__|-+)[a-z0-9]+)*'
const host = '[A-Za-z0-9](?:[A-Za-z0-9.-]*[A-Za-z0-9])?(?::\\d+)?'
const tag = '[A-Za-z0-9_][A-Za-z0-9_.-]{0,127}'
const namePattern = new RegExp(`^(?:${host}/)?${part}(?:/${part})*(?::${tag})?$`)
const tagPattern = new RegExp(`^${tag}$`)

/**
 * Accepts an image reference as container runtimes parse it, but without a digest, which is derived
 * from the image's content.
 */
export const imageName: Check = (value) =>
  typeof value === 'string' && value.length <= imageNameMax && namePattern.test(value)
    ? undefined
    : 'must be an image name in lower case, such as "my-app:1.0"'

const shortText: Check = (value) =>
  typeof value === 'string' && value !== '' && value.length <= textMax
    ? undefined
    : `must be a text of 1 to ${textMax} characters`

/** Accepts a list of 1 to `max` valid items without duplicates. */
const uniqueListOf =
  (check: Check, max: number, description: string): Check =>
  (value) => {
    const isList = Array.isArray(value) && value.length > 0 && value.length <= max
    const isValid = isList && value.every((item) => check(item) === undefined)
    return isValid && new Set(value).size === value.length
      ? undefined
      : `must be a list of 1 to ${max} ${description}, each once`
  }

const status = integerBetween(200, 599, 'an HTTP status from 200 to 599')

function validateResponse(path: string, response: unknown): string | undefined {
  if (!path.startsWith('/')) return 'a path begins with "/"'
  if (!isPlainObject(response)) return 'an answer is an object with a "status" or a "text"'
  return validateFields('it', response, {
    status: optional(status),
    text: optional((text) => (text === '' ? undefined : shortText(text))),
  })
}

const answers: Check = (value) => {
  const expectation = 'must be answers by path, such as {"/": {"status": 200, "text": "hello"}}'
  const paths = isPlainObject(value) ? Object.keys(value) : []
  if (!isPlainObject(value) || paths.length === 0) return expectation
  if (paths.length > pathsMax) return `must be answers to at most ${pathsMax} paths`
  for (const path of paths) {
    const error = validateResponse(path, value[path])
    if (error) return `${expectation}; at "${path}": ${error}`
  }
  return undefined
}

const durationUpTo =
  (max: Micros, description: string): Check =>
  (value) => {
    const micros = typeof value === 'string' ? parseDuration(value) : undefined
    return micros !== undefined && micros <= max ? undefined : `must be ${description}`
  }

const contextFiles: Check = (value) => {
  const contents = isPlainObject(value) ? Object.values(value) : []
  if (contents.length === 0 || !contents.every((text) => typeof text === 'string')) {
    return 'must be texts by file name, such as {"index.html": "hello"}'
  }
  const length = contents.reduce((sum, text) => sum + text.length, 0)
  return contents.length <= contextFilesMax && length <= contextTextMax
    ? undefined
    : `must be at most ${contextFilesMax} files with ${contextTextMax} characters in all`
}

const nameChecks: Checks = {
  image: imageName,
  tags: optional(
    uniqueListOf(
      (one) => (typeof one === 'string' && tagPattern.test(one) ? undefined : 'must be a tag'),
      tagsMax,
      'tags, such as "1.1"',
    ),
  ),
}

export const descriptionChecks: Checks = {
  ...nameChecks,
  ports: optional(uniqueListOf(integerBetween(1, 65_535), portsMax, 'ports from 1 to 65535')),
  answers: optional(answers),
  startsIn: optional(
    durationUpTo(startMicrosMax, 'a duration of at most 10 minutes, such as "2s"'),
  ),
  logs: optional(shortText),
  runsFor: optional(durationUpTo(durationMax, 'a duration of at most 30 days, such as "5s"')),
  exitCode: optional(integerBetween(0, 255, 'an exit code from 0 to 255')),
  memory: optional(size),
}

export const buildChecks: Checks = {
  ...nameChecks,
  dockerfile: shortText,
  files: optional(contextFiles),
  docker: optional(dockerBuild),
}
