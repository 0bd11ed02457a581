import type { LabCommand, LineNote } from '../lab/commands/commands'
import { registryPlace } from '../lab/commands/docker'
import { buildImage } from '../node/runtime/build/build-image'
import { parseImageName } from '../node/runtime/images/image-name'
import type { UserImages } from '../node/runtime/images/user-images'
import type { ProcessEnv } from '../sim/process'
import type { Simulation } from '../sim/simulation'
import type { Task } from '../sim/task'
import { imageNames } from './describe-image'
import { ImagePlaces } from './image-places'

export type BuildCommand = Extract<LabCommand, { type: 'buildImage' }>

/** The result of an image build: its warnings (`notes`), or the error that stopped it (`fault`). */
export interface BuildReport {
  readonly fault?: LineNote
  readonly notes?: readonly LineNote[]
  /** The paths and patterns that COPY and ADD read. Undefined unless Docker built the image. */
  readonly copied?: readonly string[]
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
  const built = yield* buildImage(env, { dockerfile, files, docker, resolve })
  if (!built.ok) return { fault: built.fault }
  const { image, addedBytes, notes, copied } = built
  if (docker) {
    const manifest = images.newManifest(parseImageName(command.image), image, addedBytes)
    for (const name of imageNames(command)) places.addBuilt(docker.place, name, manifest)
  } else images.add(imageNames(command), image, addedBytes)
  return { notes, ...(docker && { copied }) }
}
