import type { Pod } from '#engine/api/generated/core-v1'
import { controllerOf, type KubeObject, keyOf } from '#engine/api/object'
import type { Diagnosis, Entry } from '#engine/lab/diagnosis/diagnosis'
import { longText } from '#engine/lab/diagnosis/text'
import { diagnosisOf, entryFor } from '../kinds/cluster/diagnosis'
import { isAvailable } from '../kinds/pod/phase'
import type { ObjectTable } from '../session/objects/table'
import { useSession } from '../session/owners/contexts'
import { timeOf } from '../session/owners/session'
import { derive } from '../session/sources/derive'
import { useDerived } from '../session/sources/hooks'

interface Props {
  readonly object: KubeObject
  /** The text that the cause follows. A cause that it already has isn't repeated. */
  readonly after: string
}

/** The long form of an object's entry in the diagnosis. Renders nothing if there is no cause. */
export function DiagnosedCause({ object, after }: Props) {
  const session = useSession()
  const text = useDerived(() => {
    const { lab, cluster } = session
    const diagnosis = diagnosisOf(session)
    return derive([lab, diagnosis, cluster.pods], () => {
      const found = diagnosis.get()
      const entry = entryFor(found, object) ?? (found && entryOfPod(found, object, cluster.pods))
      return entry ? longText(entry, timeOf(session)) : ''
    })
  }, [session, object])
  if (after.includes(text)) return null
  return (
    <span className="mt-1.5 block font-medium" data-testid="cause">
      {text}
    </span>
  )
}

/** Returns the entry of a pod's workload, if its cause is this pod's, or its template's. */
function entryOfPod(
  { entries }: Diagnosis,
  object: KubeObject,
  pods: ObjectTable<Pod>,
): Entry | undefined {
  if (object.kind !== 'Pod') return undefined
  const pod = object as Pod
  const isLike = (other: Pod | undefined) =>
    other !== undefined &&
    controllerOf(other) !== undefined &&
    controllerOf(other)?.uid === controllerOf(pod)?.uid &&
    !other.spec.nodeName === !pod.spec.nodeName
  return entries.find(({ type, pod: key = '', source }) => {
    if (type !== 'workload') return false
    if (key === keyOf(pod)) return true
    return source?.type === 'object' && !isAvailable(pod) && isLike(pods.get(key))
  })
}
