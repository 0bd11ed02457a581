// The annotation with which a pod states how its stand-ins behave: `cpu=50ms, start=20s, retries=2`.
import { type Micros, millis, minutes, seconds } from '../../sim/time'
import { parseGoDuration } from '../../std/go-duration'

export const behaviorAnnotation = 'kubarium.io/behavior'

export interface Behavior {
  /** The CPU time of each request. */
  readonly cpu?: Micros
  /** The time that each request waits, without using CPU. */
  readonly delay?: Micros
  /** The time until it listens. */
  readonly start?: Micros
  /** Its working set, in bytes. */
  readonly memory?: number
  /** The bytes that each request adds to its working set for good. */
  readonly leak?: number
  /** The share of requests that get a 500, from 0 to 1. */
  readonly errors?: number
  /** The time after which it gives up one attempt of a call. */
  readonly timeout?: Micros
  readonly retries?: number
  /** The connections that it keeps open to each database that it calls. */
  readonly connections?: number
  /** With `calls`, its HTTP probes make the required calls, and fail when one does. */
  readonly health?: 'calls'
  readonly sigterm?: 'exit' | 'finish' | 'ignore'
}

export type BehaviorKey = keyof Behavior

export interface ParsedBehavior {
  readonly behavior: Behavior
  /** The text of each value that has an effect. */
  readonly entries: ReadonlyMap<BehaviorKey, string>
  /** One sentence for each entry that was left out, or cut to its limit. */
  readonly errors: readonly string[]
}

interface Rule {
  /** Undefined if the text, which is in lower case, isn't a value. */
  parse(text: string): number | string | undefined
  readonly example: string
  /** The largest value, as a number and as users write it. */
  readonly max?: readonly [number, string]
}

export const retriesMax = 10
export const connectionsMax = 1_000
const cpuMax = [seconds(10), '10s'] as const
const waitMax = [minutes(10), '10m'] as const
const startMax = [minutes(60), '1h'] as const
const bytesMax = [2 ** 40, '1024Gi'] as const
const quotedLengthMax = 60

function parseTime(text: string): Micros | undefined {
  const time = parseGoDuration(text)
  return typeof time === 'number' && time >= 0 ? Math.round(time) : undefined
}

function parseBytes(text: string): number | undefined {
  const [, digits, prefix, binary] = /^(\d+(?:\.\d+)?)(?:([kmg])(i)?)?b?$/.exec(text) ?? []
  // A number alone is more likely meant as Mi than as bytes.
  if (digits === undefined || (text === digits && Number(digits) > 0)) return undefined
  return Math.round(Number(digits) * (binary ? 1024 : 1000) ** ' kmg'.indexOf(prefix ?? ' '))
}

function parseShare(text: string): number | undefined {
  const share = /^\d+(\.\d+)?%$|^0$/.test(text) ? Number.parseFloat(text) / 100 : undefined
  return share !== undefined && share <= 1 ? share : undefined
}

const parseCount = (text: string) => (/^\d+$/.test(text) ? Number(text) : undefined)
const oneOf = (words: readonly string[]): Rule => ({
  parse: (text) => words.find((word) => word === text),
  example: words.join(' or '),
})

const rules: { readonly [key in BehaviorKey]-?: Rule } = {
  // `cpu=500m` is meant as millicores, and not as minutes.
  cpu: {
    parse: (text) => (text.endsWith('m') ? undefined : parseTime(text)),
    example: 'a time, such as 50ms',
    max: cpuMax,
  },
  delay: { parse: parseTime, example: 'a time, such as 200ms', max: waitMax },
  start: { parse: parseTime, example: 'a time, such as 20s', max: startMax },
  memory: { parse: parseBytes, example: 'a size, such as 200Mi', max: bytesMax },
  leak: { parse: parseBytes, example: 'a size, such as 100Ki', max: bytesMax },
  errors: { parse: parseShare, example: 'a share up to 100%, such as 20%' },
  timeout: {
    parse: (text) => ((parseTime(text) ?? 0) >= millis(1) ? parseTime(text) : undefined),
    example: 'a time from 1ms, such as 1s',
    max: waitMax,
  },
  retries: {
    parse: parseCount,
    example: 'a number, such as 2',
    max: [retriesMax, `${retriesMax}`],
  },
  connections: {
    parse: parseCount,
    example: 'a number, such as 10',
    max: [connectionsMax, `${connectionsMax}`],
  },
  health: oneOf(['calls']),
  sigterm: oneOf(['exit', 'finish', 'ignore']),
}

export const behaviorKeys = Object.keys(rules) as readonly BehaviorKey[]

/** Returns the entries, which are separated by commas, spaces or line breaks. */
export function splitBehavior(text: string): readonly string[] {
  return text.split(/[,;\n]|\s(?=\w+=)/).flatMap((part) => part.trim() || [])
}

/** Letter case doesn't matter. */
export function parseBehavior(text: string): ParsedBehavior {
  const behavior: { [key: string]: number | string } = {}
  const entries = new Map<BehaviorKey, string>()
  const errors: string[] = []
  for (const part of splitBehavior(text)) {
    const [name = '', ...rest] = part.replace(/\s/g, '').split('=')
    const key = behaviorKeys.find((each) => each === name.toLowerCase())
    const written = rest.join('=')
    const value = key && rules[key].parse(written.toLowerCase())
    const quoted = `“${part.slice(0, quotedLengthMax)}”`
    if (!key) errors.push(`${quoted} has no known key. The keys are ${behaviorKeys.join(', ')}.`)
    else if (value === undefined)
      errors.push(`${quoted} has a bad value. Write ${rules[key].example}.`)
    else {
      const { max } = rules[key]
      const isCut = max !== undefined && Number(value) > max[0]
      if (isCut) errors.push(`${quoted} is above the limit, so it counts as ${max[1]}.`)
      behavior[key] = isCut ? max[0] : value
      entries.set(key, isCut ? max[1] : written)
    }
  }
  return { behavior: behavior as Behavior, entries, errors }
}
