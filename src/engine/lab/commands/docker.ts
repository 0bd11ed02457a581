// The effects of `docker` as lab commands, which a run without its history replays.
import {
  boolean,
  bytes,
  type Checks,
  count,
  fields,
  listOf,
  nonEmptyString,
  optional,
} from './checks'

/** Where an image is stored: `dockerPlace`, `registryPlace`, or the name of a node. */
export type ImagePlace = string
/** The Docker daemon of the user's computer. */
export const dockerPlace = '@docker'
/** The registry that the image's name refers to. */
export const registryPlace = '@registry'

export interface PushedTag {
  readonly image: string
  readonly places: readonly ImagePlace[]
  /** The image that gets the name. Undefined removes the name. */
  readonly source?: { readonly image: string; readonly place: ImagePlace }
}

export interface ContextFile {
  readonly path: string
  readonly mode: number
  /** One character for each byte. Undefined for a directory. */
  readonly content?: string
}

export interface DockerBuild {
  readonly place: ImagePlace
  /** A directory comes before its files. */
  readonly context: readonly ContextFile[]
  readonly buildArgs: readonly { readonly name: string; readonly value: string }[]
  /** The last stage to build. Undefined builds all. */
  readonly target?: string
  /** Whether the build makes a new image even if nothing has changed. */
  readonly noCache?: boolean
}

export const imageTagChecks: Checks = {
  image: nonEmptyString,
  places: (value) =>
    Array.isArray(value) && value.length > 0
      ? listOf(nonEmptyString)(value)
      : 'must be a list of places',
  source: optional(fields({ image: nonEmptyString, place: nonEmptyString })),
}

export const dockerBuild = fields({
  place: nonEmptyString,
  context: listOf(fields({ path: nonEmptyString, mode: count, content: optional(bytes) })),
  buildArgs: listOf(fields({ name: nonEmptyString, value: bytes })),
  target: optional(nonEmptyString),
  noCache: optional(boolean),
})
