import { controllerOf, type KubeObject } from '#engine/api/object'
import type { Entry } from '#engine/lab/diagnosis/diagnosis'
import { kindOf, statusWithoutRelated } from '../kinds/built-in-kinds'
import { diagnosisOf, entryFor, withVerdict } from '../kinds/cluster/diagnosis'
import type { Tone } from '../kinds/kind'
import { imagesOf } from '../kinds/pod/names'
import type { Mark } from '../marks/mark'
import type { Session } from '../session/owners/session'

/** An object that creates pods, such as a Deployment or a Job, with a mark for its status. */
export interface ListedWorkload {
  readonly object: KubeObject
  readonly kind: string
  readonly mark: Mark
  readonly images: readonly string[]
}

/** Returns the top-level workloads: all but the ReplicaSets and Jobs that have a controller. */
export function workloadsOf(session: Session): readonly ListedWorkload[] {
  const { cluster, lab } = session
  const diagnosis = diagnosisOf(session).get()
  const { deployments, replicaSets, statefulSets, daemonSets, jobs, cronJobs } = cluster
  const all: readonly KubeObject[] = [
    ...deployments.all(),
    ...statefulSets.all(),
    ...replicaSets.all(),
    ...daemonSets.all(),
    ...jobs.all(),
    ...cronJobs.all(),
  ]
  const epochMs = lab.get()?.epochMs ?? 0
  return all
    .filter((object) => !controllerOf(object) || !/^(ReplicaSet|Job)$/.test(object.kind ?? ''))
    .map((object) => ({
      object,
      kind: object.kind ?? '',
      mark: markOf(object, epochMs, entryFor(diagnosis, object)),
      images: imagesOf(kindOf(object).template?.(object)),
    }))
}

const ICONS: { readonly [tone in Tone]: Mark['sign'] } = {
  green: 'check',
  blue: 'dot',
  amber: 'alert',
  red: 'cross',
  grey: 'minus',
}

export function markOf(object: KubeObject, epochMs: number, entry?: Entry): Mark {
  const { tone, word, brief } = withVerdict(statusWithoutRelated(object, epochMs), entry)
  return toneMark(tone, brief ?? word)
}

export function toneMark(tone: Tone, word: string): Mark {
  return { sign: ICONS[tone], tone, word }
}
