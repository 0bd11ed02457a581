import type { Container, Pod } from '../../../generated/core-v1'
import { PODS } from '../../../resources'
import { mapField, mapItems, put } from '../../copy-on-write'
import { isCreateOf } from '../attributes'
import { type AdmissionPlugin, mutated } from '../plugin'

const withPullAlways = (containers: readonly Container[]): readonly Container[] =>
  mapItems(containers, (container) => put(container, 'imagePullPolicy', 'Always'))

/**
 * Forces `imagePullPolicy: Always`, so that a pod can run an image only with the credentials to pull
 * it (`plugin/pkg/admission/alwayspullimages`).
 */
export const alwaysPullImages: AdmissionPlugin = {
  name: 'AlwaysPullImages',
  isOffByDefault: true,
  templateReuse: 'always',
  handles: (target) => isCreateOf(target, PODS),
  mutate({ object }) {
    const pod = object as Pod
    const spec = mapField(pod.spec, 'containers', withPullAlways)
    return mutated(put(pod, 'spec', mapField(spec, 'initContainers', withPullAlways)))
  },
}
