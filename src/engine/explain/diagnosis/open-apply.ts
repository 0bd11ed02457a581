// While an Apply is still sending its objects, a reference to an object that it hasn't sent yet isn't a mistake.

import type { KubeObject } from '../../api/object'
import { traitsOf } from '../../lab/diagnosis/causes'
import type { Verdict } from '../../lab/diagnosis/diagnosis'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import { followsClosely } from '../../sim/actions'
import { type Micros, seconds } from '../../sim/time'
import type { DiagnosisContext } from './context'
import { diagnosedKinds } from './object-store'
import { waiting } from './verdict'

/** The longest time that one Apply can take. Writes that go on for longer are several Applies, or a controller's. */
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

/** Turns `stuck` into `waiting` if a later object of the Apply in progress may fix the cause, such as a Secret. */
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
