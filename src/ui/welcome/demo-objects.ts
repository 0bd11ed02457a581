// Tells the demo's objects from the user's.
import type { Pod } from '#engine/api/generated/core-v1'
import { controllerOf, type KubeObject } from '#engine/api/object'
import { demoName, isDemo } from '#teaching/lessons/demo/manifest'
import { isSystemNamespace } from '../kinds/objects/system-namespaces'
import { workloadKeyOf } from '../kinds/workloads/hues'

export const DEMO_KEY = `default/${demoName}`

export const isDemoPod = (pod: Pod): boolean => workloadKeyOf(pod) === DEMO_KEY

/** A pod that runs once or waits for keys, as from `kubectl run -it`, is a tool and not an app. */
const isTool = ({ spec }: Pod) => spec.restartPolicy === 'Never' || spec.containers?.[0]?.stdin

/** Whether a workload or a pod is part of an app of the user's. */
export const isOwnWorkload = (object: KubeObject): boolean =>
  !isSystemNamespace(object.metadata.namespace) &&
  !controllerOf(object) &&
  !isDemo(object) &&
  !isTool(object as Pod)
