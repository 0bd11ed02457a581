import type { Micros } from '../sim/time'
import {
  boolean,
  type Check,
  type Checks,
  faultOf,
  isPlainObject,
  label,
  oneOf,
  optional,
  size,
  text,
  time,
  wholeNumber,
} from './checks'
import type { LabCommand } from './commands'
import { parseDuration } from './duration'
import { buildChecks, descriptionChecks } from './own-image'
import { runtimeNames } from './spec'
import { providerApiStates, quotaNames } from './state'

export type ParsedCommand =
  | { readonly ok: true; readonly command: LabCommand }
  | { readonly ok: false; readonly error: string }

const duration: Check = (value) =>
  typeof value === 'string' && parseDuration(value) !== undefined
    ? undefined
    : 'must be a duration of at most 30 days, such as "30s" or "10m"'
const latency: Check = (value) => {
  const micros = typeof value === 'string' ? parseDuration(value) : undefined
  return micros !== undefined && micros <= linkLatencyMax
    ? undefined
    : 'must be a duration of at most one minute, such as "200ms"'
}
const speed: Check = (value) =>
  value === 'max' || (typeof value === 'number' && value >= 0 && value <= speedMax)
    ? undefined
    : `must be "max" or a number from 0 to ${speedMax}`

const typed: Check = (value) =>
  typeof value === 'string' && value !== '' && value.length <= typedMax
    ? undefined
    : `must be a text of 1 to ${typedMax} characters`

/** A file's text may have any length, because a journal must accept every tab that the editor can hold. */
const fileText: Check = (value) => (typeof value === 'string' ? undefined : 'must be a text')

export const speedMax = 10_000
/**
 * The maximum length of a `typeLine` line. It is far more than a user types, to allow for pasted
 * manifests.
 */
const typedMax = 1_000_000
/** The maximum latency of `slowLinks`. A slower link would be indistinguishable from a cut one. */
const linkLatencyMax: Micros = 60_000_000
/**
 * The maximum packet loss of `slowLinks`. With more, nothing would get through, which is what
 * cutting a link is for.
 */
const lossPermilleMax = 990
const loss = wholeNumber(
  0,
  lossPermilleMax,
  `a whole number from 0 to ${lossPermilleMax}; to lose everything, cut the wires`,
)
const quotaMax = 1_000_000
const requestsPerSecondMax = 1_000
export const commandsMax = 1_000

const fields: { readonly [type in LabCommand['type']]: Checks } = {
  powerOff: { machine: text, how: optional(oneOf('abrupt', 'graceful')) },
  powerOn: { machine: text },
  restart: { machine: text },
  isolate: {
    machine: text,
    from: optional(oneOf('peers', 'all')),
    direction: optional(oneOf('both', 'in', 'out')),
  },
  slowLinks: { machine: text, latency, lossPermille: optional(loss) },
  reconnect: { machine: text },
  cutLink: { from: text, to: text },
  healLink: { from: text, to: text },
  crashContainer: { namespace: optional(text), pod: text, container: optional(text) },
  crashProcess: { machine: text, process: text },
  speed: { speed },
  advance: { by: duration },
  advanceTo: { time },
  settle: { within: optional(duration) },
  step: { to: optional(oneOf('event', 'apiWrite')) },
  request: { from: text, url: text },
  startTraffic: {
    name: optional(label),
    from: text,
    url: text,
    perSecond: optional(wholeNumber(1, requestsPerSecondMax)),
  },
  stopTraffic: { name: optional(label) },
  typeLine: { session: text, line: typed, machine: optional(text) },
  writeFile: { path: text, text: fileText },
  addWorker: {
    cpu: optional(size),
    memory: optional(size),
    zone: optional(label),
    runtime: optional(oneOf(...runtimeNames)),
    own: optional(boolean),
  },
  removeWorker: { machine: text },
  stopInstance: { machine: text },
  startInstance: { machine: text },
  deleteInstance: { machine: text },
  upgradeMasters: {},
  setCloudQuota: { quota: oneOf(...quotaNames), max: wholeNumber(0, quotaMax) },
  setCloudApi: { state: oneOf(...providerApiStates) },
  describeImage: descriptionChecks,
  buildImage: buildChecks,
}

/** Validates a lab command. The error names the first field that is unknown or invalid. */
export function parseCommand(value: unknown): ParsedCommand {
  if (!isPlainObject(value)) {
    return { ok: false, error: 'a command must be an object with a "type"' }
  }
  const { type } = value
  if (typeof type !== 'string' || !Object.hasOwn(fields, type)) {
    const known = Object.keys(fields).join(', ')
    return { ok: false, error: `unknown command type ${JSON.stringify(type)}; known: ${known}` }
  }
  const error = faultOf(type, value, fields[type as LabCommand['type']], 'type')
  return error ? { ok: false, error } : { ok: true, command: value as unknown as LabCommand }
}

/** Validates one command or an array of commands. One invalid command rejects them all. */
export function parseCommands(
  value: unknown,
): { ok: true; commands: readonly LabCommand[] } | { ok: false; error: string } {
  const list = Array.isArray(value) ? value : [value]
  if (list.length > commandsMax) {
    return { ok: false, error: `${list.length} commands are too many: at most ${commandsMax}` }
  }
  const commands: LabCommand[] = []
  for (const [position, item] of list.entries()) {
    const parsed = parseCommand(item)
    if (!parsed.ok) return { ok: false, error: `command ${position}: ${parsed.error}` }
    commands.push(parsed.command)
  }
  return { ok: true, commands }
}
