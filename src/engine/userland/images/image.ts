import { type Gap, guessedGap } from '../../std/gap'
import type { Directory } from '../files/node'
import type { Program } from '../shell/process'
import type { BaseSystem } from './bases/base'

/**
 * A container image: its files, its programs, and the defaults that apply unless the pod overrides
 * them. The defaults mirror the OCI image configuration.
 */
export interface Image {
  /**
   * The full repository name, such as `docker.io/library/nginx`. A trailing `*` matches any suffix.
   */
  readonly repository: string
  /** The image's compressed size, including its base image. */
  readonly sizeBytes: number
  /**
   * The name of the base image, whose layers other images share. `baseLayerBytes` returns their
   * size.
   */
  readonly base?: string
  /**
   * The image's `ENTRYPOINT`. A container's `command` replaces both `entrypoint` and `cmd`, and its
   * `args` replaces only `cmd`.
   */
  readonly entrypoint: readonly string[]
  readonly cmd: readonly string[]
  /** The image's `USER`: a name or a UID, optionally followed by `:group`. Defaults to root. */
  readonly user?: string
  /** The image's `WORKDIR`. Defaults to `/`. */
  readonly workingDir?: string
  /** The image's environment variables (`ENV`), including `PATH`. */
  readonly variables?: { readonly [name: string]: string }
  /** The ports that the image declares with `EXPOSE`. */
  readonly ports?: readonly number[]
  /** The paths that the image declares with `VOLUME`. */
  readonly volumes?: readonly string[]
  /** The image's `STOPSIGNAL`. Defaults to `SIGTERM`. */
  readonly stopSignal?: string
  /**
   * Returns the image's root directory, which is built lazily and shared by all containers of the
   * image.
   */
  readonly files: () => Directory
  /**
   * The distribution that the image is built on. The image's executable files can refer to that
   * distribution's programs.
   */
  readonly system?: BaseSystem
  /**
   * The programs that only this image has, keyed by the name that its executable files refer to.
   * The common programs are in `src/engine/userland/shell/programs`.
   */
  readonly programs?: { readonly [name: string]: Program }
  /**
   * Whether the description has all of the image's programs, ports and HTTP paths, so that asking
   * for any other fails as in the real image. By default the container guesses (`ImageFallback`).
   */
  readonly isComplete?: boolean
  /** Whether the image's main program is unknown, so that the `guess` program runs in its place. */
  readonly guess?: boolean
  /**
   * Whether the image was built from the user's Dockerfile. If so, a guessed server listens on the
   * ports from `EXPOSE`.
   */
  readonly built?: boolean
  /**
   * Whether the user has described the image's behavior. If so, the described program runs wherever
   * `guess` would.
   */
  readonly isUserDescribed?: boolean
  /**
   * Whether the image stands in for one of a real cluster. If so, its entrypoint runs whatever the
   * container's command is, and exec probes and hooks succeed.
   */
  readonly isStandIn?: boolean
}

/** Whether an image without `user` is known to run as root, as Docker Hub's official images do. */
export function isUserKnown({ user, isComplete, guess, repository }: Image): boolean {
  if (user !== undefined || isComplete) return true
  return !guess && repository.startsWith('docker.io/library/')
}

/** Whether the real image may have programs, files and ports that its description lacks. */
export const isPartial = ({ isComplete, guess }: Image): boolean => !isComplete || guess === true

/** The gap of an unknown image, named as the user wrote it. */
export const standInGap = (name: string): Gap =>
  guessedGap('image', name, `Kubarium doesn't know the image ${name}, so a stand-in runs`)
