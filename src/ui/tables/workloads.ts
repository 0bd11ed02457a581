import { controllerOf, type KubeObject } from '../../api/object'
import { kindOf, statusWithoutRelated } from '../kinds/built-in-kinds'
import type { Tone } from '../kinds/kind'
import { imagesOf } from '../kinds/pod/names'
import type { Mark } from '../marks/mark'
import type { Session } from '../session/owners/session'

/** An object that creates pods, such as a Deployment or a Job, with a mark for its status. */
export interface Workload {
  readonly object: KubeObject
  readonly kind: string
  readonly mark: Mark
  readonly images: readonly string[]
}

/** Returns the top-level workloads: all but the ReplicaSets and Jobs that have a controller. */
export function workloadsOf({ cluster, lab }: Session): readonly Workload[] {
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
      mark: markOf(object, epochMs),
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

export function markOf(object: KubeObject, epochMs: number): Mark {
  const { tone, word, brief } = statusWithoutRelated(object, epochMs)
  return toneMark(tone, brief ?? word)
}

export function toneMark(tone: Tone, word: string): Mark {
  return { sign: ICONS[tone], tone, word }
}
