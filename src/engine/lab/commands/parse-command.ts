import { isImageReference } from '../../api/images/image-reference'
import type { Micros } from '../../sim/time'
import { isPlainObject } from '../../std/plain-object'
import { downloadFailureReasons } from '../host/download'
import { runtimeNames } from '../spec/spec'
import { providerApiStates, quotaNames } from '../state'
import { browserButtons } from '../traffic/browser'
import {
  boolean,
  bytes,
  type Check,
  type Checks,
  count,
  fields,
  integerBetween,
  label,
  listOf,
  nonEmptyString,
  oneOf,
  optional,
  size,
  time,
  validateFields,
} from './checks'
import { type LabCommand, otherUrlsMax } from './commands'
import { imageTagChecks } from './docker'
import { parseDuration } from './duration'
import { registryStates } from './registries'
import { diskChecks, standInChecks } from './stand-ins'
import { buildChecks, descriptionChecks, imageName } from './user-image'

const urlList: Check = (value) =>
  Array.isArray(value) && value.length > otherUrlsMax
    ? `must be a list of at most ${otherUrlsMax} URLs`
    : listOf(nonEmptyString)(value)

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

const typedLine: Check = (value) =>
  typeof value === 'string' && value !== '' && value.length <= typedLineMax
    ? undefined
    : `must be a text of 1 to ${typedLineMax} characters`

/**
 * Accepts file content of any length, because the journal must be able to record any file that the
 * editor can hold.
 */
const fileText: Check = (value) => (typeof value === 'string' ? undefined : 'must be a text')

const innerPath: Check = (value) =>
  typeof value === 'string' && !/(^|\/)\.{0,2}(\/|$)/.test(value)
    ? undefined
    : 'must be a relative path without "." or ".."'

const registryHost: Check = (value) =>
  typeof value === 'string' && /^[a-z0-9-]{1,63}(\.[a-z0-9-]{1,63}){1,9}(:\d{1,5})?$/.test(value)
    ? undefined
    : 'must be the host of a registry, such as "docker.io"'

const downloadResponse = fields({
  status: integerBetween(100, 999),
  contentType: fileText,
  body: bytes,
})
const downloadFailure = fields({ reason: oneOf(...downloadFailureReasons), message: fileText })
const downloadResult: Check = (value) =>
  downloadResponse(value) && downloadFailure(value)
    ? 'must be a response with "status", "contentType" and "body", or a "reason" with a "message"'
    : undefined

export const speedMax = 10_000
/**
 * The maximum length of a `typeLine` line. It is far more than a user types, to allow for pasted
 * manifests.
 */
const typedLineMax = 1_000_000
/** The maximum latency of `slowLinks`. A slower link would be indistinguishable from a cut one. */
const linkLatencyMax: Micros = 60_000_000
/**
 * The maximum packet loss of `slowLinks`. With more, nothing would get through, which is what
 * cutting a link is for.
 */
const lossPermilleMax = 990
const loss = integerBetween(
  0,
  lossPermilleMax,
  `a whole number from 0 to ${lossPermilleMax}; to lose everything, cut the wires`,
)
/** The maximum size of a group of `splitNetwork`, which cuts a link for each pair of machines. */
export const groupSizeMax = 100
const networkGroups: Check = (value) => {
  const isGroup = (group: unknown) => listOf(nonEmptyString)(group) === undefined
  if (!Array.isArray(value) || value.length !== 2 || !value.every(isGroup)) {
    return 'must be two lists of machine names, such as [["master-1"], ["master-2", "master-3"]]'
  }
  return value.every(({ length }) => length > 0 && length <= groupSizeMax)
    ? undefined
    : `must have 1 to ${groupSizeMax} machines in each list`
}
const portNumber = integerBetween(1, 65_535)
const quotaMax = 1_000_000
const requestsPerSecondMax = 1_000
const requestTimeoutSecondsMax = 30
export const commandsMax = 1_000

/** The limits of a lesson's step. Its checks run every second, so they must stay cheap. */
export const stepChecksMax = 20
export const checkLengthMax = 4_000
const stepChecks: Check = (value) =>
  Array.isArray(value) &&
  value.length <= stepChecksMax &&
  value.every((check) => typeof check === 'string' && check.length <= checkLengthMax)
    ? undefined
    : `must be a list of at most ${stepChecksMax} checks of at most ${checkLengthMax} characters`

/** The validators of each command's fields. */
export const checksByType: { readonly [type in LabCommand['type']]: Checks } = {
  powerOff: { machine: nonEmptyString, how: optional(oneOf('abrupt', 'graceful')) },
  powerOn: { machine: nonEmptyString },
  restart: { machine: nonEmptyString },
  isolate: {
    machine: nonEmptyString,
    from: optional(oneOf('peers', 'all')),
    direction: optional(oneOf('both', 'in', 'out')),
  },
  slowLinks: { machine: nonEmptyString, latency, lossPermille: optional(loss) },
  slowDisk: { machine: nonEmptyString, latency },
  slowAttach: { delay: duration },
  setStorageBackend: { state: oneOf('ok', 'failing') },
  setRegistry: { registry: optional(registryHost), state: oneOf(...registryStates) },
  reconnect: { machine: nonEmptyString },
  cutLink: { from: nonEmptyString, to: nonEmptyString },
  healLink: { from: nonEmptyString, to: nonEmptyString },
  splitNetwork: { groups: networkGroups },
  healNetwork: {},
  crashContainer: {
    namespace: optional(nonEmptyString),
    pod: nonEmptyString,
    container: optional(nonEmptyString),
  },
  crashProcess: { machine: nonEmptyString, process: nonEmptyString },
  speed: { speed },
  advance: { by: duration },
  advanceTo: { time },
  settle: { within: optional(duration) },
  step: { to: optional(oneOf('event', 'apiWrite', 'objectWrite', 'caption')) },
  beginStep: {
    step: count,
    goals: stepChecks,
    mistakes: stepChecks,
    choices: stepChecks,
    shown: optional(stepChecks),
    tasks: optional(listOf(fields({ goals: stepChecks, mistakes: stepChecks }))),
  },
  finishExam: {},
  awaitStep: { within: duration },
  request: { from: nonEmptyString, url: nonEmptyString },
  startTraffic: {
    name: optional(label),
    from: nonEmptyString,
    url: nonEmptyString,
    otherUrls: optional(urlList),
    perSecond: optional(integerBetween(1, requestsPerSecondMax)),
    timeoutSeconds: optional(integerBetween(1, requestTimeoutSecondsMax)),
  },
  stopTraffic: { name: optional(label) },
  openPage: { url: typedLine, form: optional(fileText) },
  pressBrowser: { button: oneOf(...browserButtons) },
  typeLine: {
    session: nonEmptyString,
    line: typedLine,
    machine: optional(nonEmptyString),
    within: optional(duration),
    endsWithStep: optional(boolean),
    guesses: optional(boolean),
  },
  awaitLine: { session: nonEmptyString, within: duration },
  closeShell: { session: nonEmptyString },
  finishDownload: { url: nonEmptyString, result: downloadResult },
  writeFile: { path: nonEmptyString, text: fileText },
  writeDirectory: { path: innerPath, files: listOf(fields({ name: innerPath, data: bytes })) },
  mapPort: { machine: nonEmptyString, hostPort: portNumber, port: portNumber },
  addWorker: {
    cpu: optional(size),
    memory: optional(size),
    zone: optional(label),
    runtime: optional(oneOf(...runtimeNames)),
    own: optional(boolean),
  },
  removeWorker: { machine: nonEmptyString },
  stopInstance: { machine: nonEmptyString },
  startInstance: { machine: nonEmptyString },
  deleteInstance: { machine: nonEmptyString },
  deleteRoute: { machine: nonEmptyString },
  upgradeMasters: {},
  setCloudQuota: { quota: oneOf(...quotaNames), max: integerBetween(0, quotaMax) },
  setCloudApi: { state: oneOf(...providerApiStates) },
  describeImage: descriptionChecks,
  loadImage: {
    image: (value) => (isImageReference(String(value)) ? nonEmptyString(value) : imageName(value)),
  },
  setImageTag: imageTagChecks,
  addStandIns: standInChecks,
  addDisks: diskChecks,
  buildImage: buildChecks,
}

/** Validates a lab command. The error names the first field that is unknown or invalid. */
export function parseCommand(value: unknown): ParsedCommand {
  if (!isPlainObject(value)) {
    return { ok: false, error: 'a command must be an object with a "type"' }
  }
  const { type } = value
  if (typeof type !== 'string' || !Object.hasOwn(checksByType, type)) {
    const knownTypes = Object.keys(checksByType).join(', ')
    return {
      ok: false,
      error: `unknown command type ${JSON.stringify(type)}; known: ${knownTypes}`,
    }
  }
  const error = validateFields(type, value, checksByType[type as LabCommand['type']], 'type')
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
