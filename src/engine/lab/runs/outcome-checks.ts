import { isPlainObject } from '../../std/plain-object'
import {
  boolean,
  bytes,
  type Check,
  type Checks,
  count,
  fields,
  listOf,
  nonEmptyString,
  oneOf,
  optional,
} from '../commands/checks'
import { parseCommand } from '../commands/parse-command'
import { pending } from './input-checks'

const manifests: Check = (value) =>
  Array.isArray(value) && value.every(isManifest) ? undefined : 'must be a list of manifests'

function isManifest(value: unknown): boolean {
  if (!isPlainObject(value) || !isPlainObject(value.metadata)) return false
  const { name, namespace } = value.metadata
  return [value.apiVersion, value.kind, name, namespace].every(
    (item) => !optional(nonEmptyString)(item),
  )
}

const addWorker: Check = (value) => {
  const parsed = parseCommand(value)
  return parsed.ok && parsed.command.type === 'addWorker'
    ? undefined
    : 'must be an addWorker command'
}

const command: Check = (value) => (parseCommand(value).ok ? undefined : 'must be a lab command')

const link = fields({
  to: nonEmptyString,
  state: oneOf('cut', 'slow'),
  extraLatencyMicros: optional(count),
  lossPermille: optional(count),
})

const machine = fields({
  name: nonEmptyString,
  addedBy: optional(addWorker),
  isRemoved: optional(boolean),
  isOff: optional(boolean),
  links: optional(listOf(link)),
  stoppedUnits: optional(listOf(nonEmptyString)),
})

/** Validators for the fields of a stored run that make up its `Outcome`. */
export const outcomeChecks: Checks = {
  objects: optional(manifests),
  state: optional(
    fields({
      changes: manifests,
      deleted: manifests,
      machines: listOf(machine),
      files: listOf(fields({ path: nonEmptyString, mode: count, content: optional(bytes) })),
      failed: listOf(nonEmptyString),
      pending,
      setup: optional(listOf(command)),
      stepsDone: optional(listOf(count)),
      failsUnsimulated: optional(boolean),
    }),
  ),
}
