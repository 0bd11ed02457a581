import type { LabCommand, LineNote } from '../lab/commands/commands'
import { buildImage } from '../node/runtime/build/build-image'
import { parseImageName } from '../node/runtime/images/image-name'
import type { UserImages } from '../node/runtime/images/user-images'
import type { ProcessEnv } from '../sim/process'
import type { Task } from '../sim/task'
import { imageNames } from './describe-image'

export type BuildCommand = Extract<LabCommand, { type: 'buildImage' }>

/** The result of an image build: its warnings (`notes`), or the error that stopped it (`fault`). */
export interface BuildReport {
  readonly fault?: LineNote
  readonly notes?: readonly LineNote[]
}

/**
 * Builds an image from the user's Dockerfile, like `docker build`, and makes it available to every
 * node.
 */
export function* buildOwnImage(
  env: ProcessEnv,
  images: UserImages,
  command: BuildCommand,
): Task<BuildReport> {
  const { dockerfile, files = {} } = command
  const resolve = (name: string) => images.resolve(parseImageName(name))
  const built = yield* buildImage(env, { dockerfile, files, resolve })
  if (!built.ok) return { fault: built.fault }
  const { image, addedBytes, notes } = built
  images.add(imageNames(command), image, addedBytes)
  return { notes }
}
