// An object that an Apply in progress hasn't sent yet isn't missing.

import type { KubeObject } from '../../api/object'
import { traitsOf } from '../../lab/diagnosis/causes'
import type { Verdict } from '../../lab/diagnosis/diagnosis'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import { followsClosely } from '../../sim/actions'
import { type Micros, seconds } from '../../sim/time'
import type { DiagnosisContext } from './context'
import { diagnosedKinds } from './object-store'
import { waiting } from './verdict'

/** An Apply that seems to last longer is a series of them, or a controller's writes. */
const applyTimeMax = seconds(60)

const generatedKinds = /^(Event|Node|EndpointSlice|VolumeAttachment)$/

/**
 * Returns the time of the first write of the Apply in progress. Undefined if there is none. It reads
 * timestamps, because a real cluster has no actions, and a pasted script is several.
 */
function applyStart(context: DiagnosisContext): Micros | undefined {
  const isWritten = ({ metadata }: KubeObject) =>
    !metadata.ownerReferences && !isSystemNamespace(metadata.namespace)
  const times = diagnosedKinds
    .filter((kind) => !generatedKinds.test(kind))
    .flatMap((kind) => context.objects.list(kind).filter(isWritten))
    .map((object) => context.writtenAt(object))
    .filter((time) => time > context.now - applyTimeMax)
    .sort((a, b) => b - a)
  let start: Micros | undefined
  for (const time of times) if (followsClosely(time, start ?? context.now)) start = time
  return start
}

/** Turns a mistake in an object that has only just been applied into a wait for the rest. */
export function unlessApplying(context: DiagnosisContext, verdict: Verdict): Verdict {
  const { state, source, cause } = verdict
  if (state !== 'stuck' || source?.type !== 'object' || !traitsOf(cause).isMendable) return verdict
  const { kind, namespace, name } = source.object
  const object = context.objects.get(kind, namespace ? `${namespace}/${name}` : name)
  const writtenAt = object ? context.writtenAt(object) : Number.NEGATIVE_INFINITY
  if (writtenAt <= context.now - applyTimeMax) return verdict
  const start = context.once(applyStart)
  return start !== undefined && writtenAt >= start
    ? waiting({ type: 'applying' }, 'apply')
    : verdict
}
