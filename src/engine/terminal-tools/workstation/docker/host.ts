// What `docker`, and the image commands of minikube and kind, need from the cluster.
import type { DockerfileNote, LabCommand } from '../../../lab/commands/commands'
import type { ContextFile, ImagePlace } from '../../../lab/commands/docker'
import type { InstallerName } from '../../../lab/spec/spec'
import type { ImageManifest } from '../../../node/runtime/images/registry'
import type { UserImages } from '../../../node/runtime/images/user-images'
import type { Machine } from '../../../sim/machine'
import type { Task } from '../../../sim/task'
import type { Micros } from '../../../sim/time'

type BuildCommand = Extract<LabCommand, { type: 'buildImage' }>

/** A machine as the container that kind or minikube runs it in. */
export interface NodeContainer {
  readonly id: string
  readonly name: string
  readonly image: string
  /** The start of the command, as `docker ps` truncates it. */
  readonly command: string
  readonly network: string
  /** Each is `KEY=VALUE`. */
  readonly labels: readonly string[]
  readonly ports: readonly string[]
  readonly machine: Readonly<Pick<Machine, 'id' | 'ip' | 'power' | 'powerSince'>>
}

export interface DockerHost {
  readonly installer: InstallerName | undefined
  readonly clusterName: string
  readonly registries: Pick<UserImages, 'resolve' | 'resolvePublic'>
  /** Returns the masters that are Nodes, and then the workers. */
  nodes(): readonly { readonly id: string; readonly ip: string }[]
  /** Returns the containers of kind or minikube, newest first. Empty after `delete`. */
  containers(): readonly NodeContainer[]
  /** The virtual time since the cluster was created. */
  now(): Micros
  /** Returns an error message on failure. */
  perform(command: LabCommand): string | undefined
  /** Returns the images by full name. Undefined for a node whose runtime is down. */
  list(place: ImagePlace): ReadonlyMap<string, ImageManifest> | undefined
  build(command: BuildCommand): Task<{
    readonly fault?: DockerfileNote
    readonly notes?: readonly DockerfileNote[]
    readonly used?: readonly ContextFile[]
    readonly skipped?: readonly DockerfileNote[]
  }>
  /** Stores a successful build, so that a run without its history can repeat it. */
  recordBuild(command: BuildCommand): void
}
