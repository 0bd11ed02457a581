// Compares a replay with the outcome of its recording, whose names are already mapped.
import type { Service } from '#engine/api/generated/core-v1'
import { type KubeObject, keyOf } from '#engine/api/object'
import type { Cluster } from '#engine/cluster/cluster'
import { isEmpty } from '#engine/cluster/user-actions/partial-object'
import type { FinalState, RunOutcome } from '#engine/lab/runs/outcome'
import { nothingPending } from './catch-up'
import { familyOf, tokensOf } from './counterparts'
import { findObject } from './find-object'
import { missingFields } from './missing-fields'

/** The number of characters by which commands are compared. The record cuts off long commands. */
const comparedLength = 120

/** Describes a command that failed in the replay, and isn't in `failed`. Undefined if there is none. */
export function findNewFailure(cluster: Cluster, failed: readonly string[]): string | undefined {
  const known = new Set(failed.map(patternOf))
  const found = [...cluster.actions.failures].find(([command]) => !known.has(patternOf(command)))
  return found && `“${found[0]}” succeeded in the recording, but fails in the replay: ${found[1]}`
}

/** Generalizes the names in a command, because those that the shell substituted are never mapped. */
function patternOf(command: string): string {
  const tokens = tokensOf(command.toLowerCase()).map((token) =>
    token.includes('.') ? 'address' : (familyOf(token) ?? token),
  )
  return tokens.join(' ').slice(0, comparedLength)
}

/** Describes a difference between the cluster and the recorded end. Undefined if there is none. */
export function findDifference(cluster: Cluster, recorded: RunOutcome): string | undefined {
  const { state } = cluster.outcome(nothingPending)
  const object = findChangedObject(cluster.objects(), recorded)
  const subject = object
    ? `the ${object.kind} ${keyOf(object)}`
    : recorded.state && findChangedState(state, recorded.state)
  return subject && `At the end of the replay, ${subject} differs from the recording.`
}

function findChangedObject(
  live: readonly KubeObject[],
  { objects, state }: RunOutcome,
): KubeObject | undefined {
  // While every etcd member is off, there are no objects to compare.
  if (live.length === 0) return undefined
  const changed = [...objects, ...(state?.changes ?? [])].find((object) => {
    const found = findObject(live, object)
    return !found || !isEmpty(missingFields(withoutNodePorts(object), found))
  })
  const remaining = live.filter(({ metadata }) => !metadata.deletionTimestamp)
  return changed ?? state?.deleted.find((object) => findObject(remaining, object))
}

/** The API server draws a Service's node ports, unless the inputs set them. */
function withoutNodePorts(object: KubeObject): KubeObject {
  const { kind, spec } = object as Partial<Service>
  if (kind !== 'Service' || !Array.isArray(spec?.ports)) return object
  const ports = spec.ports.map((port) => ({ ...port, nodePort: undefined }))
  return { ...object, spec: { ...spec, ports } } as KubeObject
}

/** Files are compared only by name, because their content is often output with ages and uids. */
function findChangedState(live: FinalState, recorded: FinalState): string | undefined {
  const faultsOf = ({ machines }: FinalState, name: string) => {
    const machine = machines.find((other) => other.name === name)
    return [
      machine?.isOff,
      machine?.isRemoved,
      machine?.links?.length,
      machine?.stoppedUnits,
    ].join()
  }
  const machine = [...recorded.machines, ...live.machines].find(
    ({ name }) => faultsOf(live, name) !== faultsOf(recorded, name),
  )
  if (machine) return `the machine ${machine.name}`
  const file = recorded.files.find(({ path }) => !live.files.some((other) => other.path === path))
  return file && `the file ${file.path}`
}
