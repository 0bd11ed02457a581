import type { Status } from '../../api/generated/meta-v1'
import { resourcePath } from '../../api/object'
import { decodeValue } from '../../api/schema/decode-value'
import { structOfKind } from '../../api/schema/schema'
import type { ObjectOutcome } from '../../client/connection'
import type { Task } from '../../sim/task'
import { CliFailure } from '../cobra/failure'
import type { Call } from './call'
import { ServerFailure, tryEach } from './failure'
import { type Target, targetName } from './select'

type TargetResult = Pick<ObjectOutcome, 'operation' | 'before' | 'after'>

/**
 * Like `tryEach`, but also reports each target's result or failure to `Environment.onOutcome`.
 * `action` returns undefined if it did nothing, and then no outcome is reported.
 */
export function* forEachTarget(
  call: Call,
  targets: readonly Target[],
  action: (target: Target) => Task<TargetResult | undefined>,
): Task<void> {
  const { onOutcome } = call.env
  if (!onOutcome) {
    yield* tryEach(targets, action)
    return
  }
  yield* tryEach([...targets.entries()], function* ([position, target]) {
    const { resource, namespace, name, index = position } = target
    const path = resourcePath(resource, { namespace, name })
    const report = (outcome: TargetResult | Pick<ObjectOutcome, 'failure'>) =>
      onOutcome({ index, name: targetName(target), path, ...outcome })
    try {
      const result = yield* action(target)
      if (result) report(result)
    } catch (error) {
      if (error instanceof CliFailure) report({ failure: reasonOf(error, target) })
      throw error
    }
  })
}

/**
 * Returns the Status to report for a failure. The API server rejects an undecodable patch as a
 * whole, so in that case the manifest is decoded locally to find the invalid field.
 */
function reasonOf(failure: CliFailure, { resource, written }: Target): Partial<Status> {
  if (!(failure instanceof ServerFailure)) return { message: failure.message }
  const { originalStatus } = failure
  const isPatch = originalStatus.details?.causes?.some(({ field }) => field === 'patch')
  const { group, version, kind } = resource
  const type = isPatch && written ? structOfKind(group, version, kind) : undefined
  const decodeError = type && decodeValue(type, written).error
  return decodeError === undefined ? originalStatus : { message: decodeError }
}
