import type { DockerfileNote, LabCommand } from '../lab/commands/commands'
import { type ContextFile, registryPlace } from '../lab/commands/docker'
import { buildImage } from '../node/runtime/build/build-image'
import { digestOf, parseImageName } from '../node/runtime/images/image-name'
import type { UserImages } from '../node/runtime/images/user-images'
import type { ProcessEnv } from '../sim/process'
import type { Simulation } from '../sim/simulation'
import type { Task } from '../sim/task'
import { contextMatcher } from '../terminal-tools/workstation/docker/context'
import { imageNames } from './describe-image'
import { ImagePlaces } from './image-places'

export type BuildCommand = Extract<LabCommand, { type: 'buildImage' }>

/** The result of an image build: its warnings (`notes`), or the error that stopped it (`fault`). */
export interface BuildReport {
  readonly fault?: DockerfileNote
  readonly notes?: readonly DockerfileNote[]
  /** The files of the context that COPY and ADD read. Undefined unless Docker built the image. */
  readonly used?: readonly ContextFile[]
  /** The RUN instructions that were taken as done. Undefined unless Docker built the image. */
  readonly skipped?: readonly DockerfileNote[]
}

/**
 * Builds an image from the user's Dockerfile. It is available to every node, unless it comes from
 * `docker build`.
 */
export function* buildOwnImage(
  env: ProcessEnv,
  { sim, images }: { readonly sim: Simulation; readonly images: UserImages },
  command: BuildCommand,
): Task<BuildReport> {
  const { dockerfile, files = {}, docker } = command
  const places = new ImagePlaces(sim, images)
  const resolve = (name: string) => places.resolve(docker?.place ?? registryPlace, name)
  const result = yield* buildImage(env, { dockerfile, files, docker, resolve })
  if (!result.ok) return { fault: result.fault }
  const { image, addedBytes, notes, inputs, skipped } = result
  const matchers = result.copied.map(contextMatcher)
  const used = docker?.context.filter(({ path }) => matchers.some((matches) => matches(path)))
  // Each Docker daemon has its own cache.
  const cacheKey = digestOf(JSON.stringify([docker?.place, inputs, used ?? files]))
  const built = { image, addedBytes, cacheKey, noCache: docker?.noCache }
  if (docker) {
    const manifest = images.newManifest(parseImageName(command.image), built)
    for (const name of imageNames(command)) places.addBuilt(docker.place, name, manifest)
  } else images.add(imageNames(command), built)
  return { notes, ...(used && { used, skipped }) }
}
