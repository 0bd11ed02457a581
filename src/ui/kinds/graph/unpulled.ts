// The images that can't be pulled, and the fields of a workload that name them.
import type { Container } from '#engine/api/generated/core-v1'
import { isReady } from '#engine/api/machinery/conditions'
import { type KubeObject, keyOf } from '#engine/api/object'
import { templateOf } from '#engine/explain/references/pod-template'
import { itemsAt } from '#engine/explain/references/reference'
import { perSession } from '../../session/owners/stores'
import { derive } from '../../session/sources/derive'
import { hidesExplanations, spoilersOf, spoilersStore } from '../../session/teaching/spoilers'
import { unpulledContainers } from '../pod/container-view'
import { idOf } from './node-id'
import { graphOf } from './source'

/** Derives `ID IMAGE` for each workload's failed pulls. Empty while explanations are hidden. */
export const unpulledOf = perSession((session) =>
  derive([session.cluster.pods, spoilersStore(session.page)], () => {
    const pods = hidesExplanations(spoilersOf(session.page)) ? [] : session.cluster.pods.all()
    const pulls = pods.flatMap((pod) =>
      (isReady(pod) ? [] : unpulledContainers(pod)).map(
        ({ container }) => `${graphOf(session).workloadOfPod(keyOf(pod))} ${container.image}`,
      ),
    )
    return [...new Set(pulls)]
  }),
)

export function imageFields(object: KubeObject) {
  const { spec, path = [] } = templateOf(object) ?? {}
  return (['initContainers', 'containers'] as const)
    .flatMap((field) => itemsAt<Container>(spec?.[field], ...path, 'spec', field))
    .map(([{ image }, at]) => ({ image, path: [...at, 'image'] }))
}

export function imageProblems(workload: KubeObject, unpulled: readonly string[]) {
  return imageFields(workload)
    .filter(({ image }) => unpulled.includes(`${idOf(workload)} ${image}`))
    .map(({ image, path }) => ({ path, message: `The kubelet can't pull ${image}.` }))
}
