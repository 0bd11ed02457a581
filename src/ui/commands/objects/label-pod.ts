import type { Pod } from '#engine/api/generated/core-v1'
import { shortPodName } from '../../kinds/pod/names'
import type { Session } from '../../session/owners/session'
import { inNamespace, kubectl } from '../kubectl'
import { notifyDone } from '../undo-history'

interface LabelChange {
  readonly key: string
  /** Undefined removes the label. */
  readonly value: string | undefined
}

/** Changes a label that a pod has with `kubectl label`. Returns false if that fails or is declined. */
export async function labelPod(
  session: Session,
  pod: Pod,
  { key, value }: LabelChange,
): Promise<boolean> {
  const { name, namespace = 'default', labels } = pod.metadata
  const label = (to: string | undefined) => {
    const change = to === undefined ? [`${key}-`] : [`${key}=${to}`, '--overwrite']
    return kubectl(session, ['label', 'pod', name, ...change, ...inNamespace(namespace)])
  }
  if (!(await label(value))) return false
  const [shortName, before] = [shortPodName(pod), labels?.[key]]
  notifyDone(session, {
    text:
      value === undefined
        ? `Removed the label ${key} from ${shortName}.`
        : `Labeled ${shortName} with ${key}=${value}.`,
    undo: { undoes: `label ${shortName} with ${key}=${before} again`, undo: () => label(before) },
  })
  return true
}
