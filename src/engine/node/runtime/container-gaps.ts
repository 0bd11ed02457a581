// Records a container's gaps, and decides when its image counts as a stand-in.
import { type Gap, type GapRecorder, guessedGap } from '../../std/gap'
import { standInGap } from '../../userland/images/image'
import type { ContainerOptions } from './container-options'

/** Bitnami has removed the tags with versions of its images, which still run here. */
const removedTag = /^((registry-1\.|index\.)?docker\.io\/)?bitnami\/[\w.-]+:v?\d/

export function recordContainerGap({ host, sandbox, config }: ContainerOptions, gap: Gap): string {
  const { causes, self } = host.machine
  const pod = `${sandbox.config.namespace}/${sandbox.config.name}`
  return causes.gaps.add(gap, { machine: self.machine, pod, image: config.image })
}

/** Call it when a container starts. A built image is a stand-in only once its program is guessed. */
export function recordUnknownImage(options: ContainerOptions): void {
  const { image, config } = options
  if (image.guess && !image.built && !image.isUserDescribed)
    recordContainerGap(options, standInGap(config.image))
  if (removedTag.test(config.image) && !image.built) {
    const notice = `Docker Hub no longer has ${config.image}, so a real cluster couldn't pull it. Its old tags are under bitnamilegacy`
    recordContainerGap(options, guessedGap('field', `image: ${config.image}`, notice))
  }
}

/** Records a guessed program, unless `recordUnknownImage` has covered it. */
export function recordGuess(
  recorder: GapRecorder,
  { image, config }: ContainerOptions,
  gap: Gap,
): void {
  if (!image.guess) recorder.recordGap(gap)
  else if (image.built) recorder.recordGap(standInGap(config.image))
}
