import type { Pod } from '../../../api/generated/core-v1'
import { controllerOf, type KubeObject } from '../../../api/object'
import type { Rule } from '../../../sim/causes'

/** States what a new pod shares with the one that it replaces, for the cause record. */
export function replacementRule(owner: KubeObject, lost: Pod): Rule {
  const volumes = lost.spec.volumes ?? []
  const hasClaim = volumes.some(({ persistentVolumeClaim }) => persistentVolumeClaim)
  const hasEmptyDir = volumes.some(({ emptyDir }) => emptyDir)
  const clauses = [
    hasClaim ? 'mounts the same claim' : 'is a new pod with another name',
    ...(hasEmptyDir ? ['its emptyDir starts empty'] : []),
  ]
  return {
    topic: 'replacement',
    workload: (controllerOf(owner) ?? owner.metadata).name,
    how: 'with new names',
    text: `A replacement ${clauses.join(', and ')}.`,
  }
}
