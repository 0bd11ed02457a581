// The fields and validators of `addStandIns` and `addDisks`, with which the copy of a real cluster
// replaces the programs and disks that it can't have.
import {
  type Checks,
  fields,
  integerBetween,
  listOf,
  nonEmptyString,
  oneOf,
  optional,
} from './checks'

/** The containers of a namespace that have this name, and any tag of this image. */
export interface StandInContainer {
  readonly name: string
  readonly image: string
  /** Ports to listen on, in addition to those that the container declares or probes. */
  readonly ports?: readonly number[]
  /** Whether a pull of this tag fails, or every machine has it. Undefined if a pull succeeds. */
  readonly pull?: 'fails' | 'preloaded'
}

/** A container that exits as soon as it has started, while it has exactly this image. */
export interface StandInExit {
  /** A pod's name or, if it ends with `-`, the prefix of pods' names. */
  readonly pod: string
  readonly container: string
  readonly image: string
  readonly exitCode: number
}

export interface StandIns {
  readonly namespace: string
  readonly containers: readonly StandInContainer[]
  readonly exits?: readonly StandInExit[]
  /** The containers that keep running although their pod's restart policy expects them to exit. */
  readonly servers?: readonly Pick<StandInExit, 'pod' | 'container'>[]
}

/** An empty disk of the storage backend, which attaches in every zone. */
export interface ExistingDisk {
  /** The `volumeHandle` of the disk's PersistentVolume. */
  readonly id: string
  /** The claim, as `namespace/name`. */
  readonly claim: string
  readonly sizeBytes: number
}

const inPod: Checks = { pod: nonEmptyString, container: nonEmptyString }

export const standInChecks: Checks = {
  namespace: nonEmptyString,
  containers: listOf(
    fields({
      name: nonEmptyString,
      image: nonEmptyString,
      ports: optional(listOf(integerBetween(1, 65_535))),
      pull: optional(oneOf('fails', 'preloaded')),
    }),
  ),
  exits: optional(
    listOf(fields({ ...inPod, image: nonEmptyString, exitCode: integerBetween(0, 255) })),
  ),
  servers: optional(listOf(fields(inPod))),
}

export const diskChecks: Checks = {
  disks: listOf(
    fields({ id: nonEmptyString, claim: nonEmptyString, sizeBytes: integerBetween(1, 2 ** 64) }),
  ),
}
