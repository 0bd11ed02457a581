// Finds images that are local, private or invalid, and `postgres` tags that now refuse the app's data directory.

import type { Pod } from '../../api/generated/core-v1'
import { isImageReference } from '../../api/images/image-reference'
import { containerStatusesOf } from '../../api/workloads/pod-containers'
import { wordsIn } from '../../lab/calls/products'
import { registryTrouble } from '../../lab/commands/registries'
import { editDistance } from '../../std/closest-word'
import { formatCommandLine } from '../../std/command-line'
import { groupBy } from '../../std/group-by'
import { allContainersOf } from '../copy/pod-spec'
import {
  hasCrashed,
  type IndexedApp,
  kubectl,
  listWorkloads,
  type Obstacle,
  type Remedy,
  replacePodLines,
  workloadOf,
} from './obstacle'

/** The errors of a pull from a repository or a registry that the public can't reach. */
const privateError =
  /pull access denied|access to the resource is denied|no such host|connection refused/

const popularImages = wordsIn('popular')

/** Whether an image, such as `ngnix:1.27`, is one letter away from a popular one. */
const isTypo = (image: string): boolean =>
  popularImages.some((popular) => editDistance(image.split(':')[0] ?? '', popular) === 1)

export function imageObstacles(app: IndexedApp): readonly Obstacle[] {
  return [...pullObstacles(app), ...postgresObstacles(app)]
}

function pullObstacles(app: IndexedApp): readonly Obstacle[] {
  const failures = app.waitingPods().flatMap((pod) =>
    containerStatusesOf(pod).flatMap(({ name, state }) => {
      const { image = '' } = allContainersOf(pod.spec).find((one) => one.name === name) ?? {}
      const { reason, message = '' } = state?.waiting ?? {}
      const isMissing =
        reason === 'ErrImageNeverPull' ||
        reason === 'InvalidImageName' ||
        (privateError.test(message) && !registryTrouble(message))
      return isMissing && !isTypo(image) ? { pod, image, reason } : []
    }),
  )
  return [...groupBy(failures, ({ image }) => image)].map(([image, own]) => {
    const users = listWorkloads(own.map(({ pod }) => pod))
    const id = `image ${image}`
    if (!isImageReference(image)) {
      const [name = 'app'] =
        image
          .split('/')
          .at(-1)
          ?.toLowerCase()
          .match(/[a-z0-9]+(-[a-z0-9]+)*/) ?? []
      const title = `${image} isn't the name of an image.`
      const detail = `A pipeline may fill it in. Until the next apply, a generic server can stand in for it in ${users}.`
      const pods = own.map(({ pod }) => pod)
      return {
        id,
        title,
        detail,
        remedy: setImage(pods, image, `stand-in/${name}:1`, 'Run a stand-in'),
      }
    }
    const lines = [formatCommandLine(['lab', 'loadImage', image])]
    if (own.every(({ reason }) => reason === 'ErrImageNeverPull')) {
      const title = `No machine has the image ${image}.`
      const detail = `The pods of ${users} never pull it. A generic server stands in for an image that no registry has.`
      return { id, title, detail, remedy: { label: 'Load image', lines } }
    }
    const title = `No public registry has the image ${image}.`
    const detail = `The pods of ${users} can't start. If it's your own image, a generic server can stand in for it.`
    return { id, title, detail, remedy: { label: 'Run a stand-in', lines } }
  })
}

/** Finds the manifests that were written when the tag `latest` of postgres was version 17 or less. */
function postgresObstacles(app: IndexedApp): readonly Obstacle[] {
  const crashes = app.waitingPods().flatMap((pod) =>
    pod.spec.containers
      .filter(({ image = '' }) => /(^|\/)postgres(:latest|:alpine)?$/.test(image))
      .filter(
        ({ name }) => hasCrashed(pod, name) && app.state.crashLog(pod, name)?.includes('in 18+'),
      )
      .map(({ image = '' }) => ({ pod, image })),
  )
  return [...groupBy(crashes, ({ image }) => image)].map(([image, own]) => {
    const pods = own.map(({ pod }) => pod)
    return {
      id: `version ${image}`,
      title: `The image ${image} is now version 18.`,
      detail: `${listWorkloads(pods)} crashes, because 18 refuses a volume at /var/lib/postgresql/data. Version 17 can run until the next apply.`,
      remedy: setImage(pods, image, 'postgres:17', 'Run version 17'),
    }
  })
}

/** Replaces an image in the pods' workloads. Undefined if one is a Job, whose template is fixed. */
function setImage(
  pods: readonly Pod[],
  old: string,
  image: string,
  label: string,
): Remedy | undefined {
  const lines = new Set<string>()
  for (const pod of pods) {
    const { kind, name } = workloadOf(pod)
    if (!/^(Deployment|StatefulSet|DaemonSet|Pod)$/.test(kind)) return undefined
    const changes = allContainersOf(pod.spec).flatMap((one) =>
      one.image === old ? `${one.name}=${image}` : [],
    )
    const target = `${kind.toLowerCase()}/${name}`
    lines.add(kubectl('set', 'image', target, '-n', pod.metadata.namespace ?? '', ...changes))
  }
  // A StatefulSet doesn't replace a pod that never became ready.
  const stuck = pods.filter((pod) => workloadOf(pod).kind === 'StatefulSet')
  return { label, lines: [...lines, ...replacePodLines(stuck)] }
}
