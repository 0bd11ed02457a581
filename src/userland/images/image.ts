import type { Directory } from '../files/node'
import type { Program } from '../shell/process'
import type { System } from './bases/base'

/** What an image brings, and what a container of it starts when the pod says nothing else. */
export interface Image {
  /** `docker.io/library/nginx`; a trailing `*` matches the rest. */
  readonly repository: string
  /** Tags that exist. Missing: those that official images have, and any of others. */
  readonly tags?: RegExp
  /** Compressed, with its base. */
  readonly sizeBytes: number
  /** Names the layers below its own that other images share; `baseLayerBytes` has their size. */
  readonly base?: string
  /** A pod's `command` takes the place of both, its `args` that of the second. */
  readonly entrypoint: readonly string[]
  readonly cmd: readonly string[]
  /** USER: a name or a number, perhaps with a group after a colon. Missing: root. */
  readonly user?: string
  /** WORKDIR. Missing: `/`. */
  readonly folder?: string
  /** ENV, with PATH. */
  readonly variables?: { readonly [name: string]: string }
  /** EXPOSE. */
  readonly ports?: readonly number[]
  /** VOLUME. */
  readonly volumes?: readonly string[]
  /** Missing: `SIGTERM`. */
  readonly stopSignal?: string
  /** Made when first looked at, then shared by all its containers. */
  readonly files: () => Directory
  /** What it is built on: what its files name may be a program of that. */
  readonly system?: System
  /** What its files name and no other image has. The others are those of `src/userland/shell/programs`. */
  readonly programs?: { readonly [name: string]: Program }
  /** Nobody described what it does: `guess` runs for each command that its files do not have. */
  readonly guess?: boolean
  /** Built from the user's own Dockerfile: its EXPOSE tells where a guess listens. */
  readonly built?: boolean
  /** The user has told what it does: that runs wherever a guess would. */
  readonly told?: boolean
}
