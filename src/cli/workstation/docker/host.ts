// What `docker`, and the image commands of minikube and kind, need from the cluster.
import type { LabCommand, LineNote } from '../../../lab/commands/commands'
import type { ImagePlace, ImageTag } from '../../../lab/commands/docker'
import type { ImageManifest } from '../../../node/runtime/images/registry'
import type { UserImages } from '../../../node/runtime/images/user-images'
import type { Task } from '../../../sim/task'

type BuildCommand = Extract<LabCommand, { type: 'buildImage' }>

export interface DockerHost {
  readonly clusterName: string
  readonly registries: Pick<UserImages, 'resolve' | 'resolvePublic'>
  /** Returns the masters that are Nodes, and then the workers. */
  nodes(): readonly { readonly id: string; readonly ip: string }[]
  /** Returns the images by full name. Undefined for a node whose runtime is down. */
  list(place: ImagePlace): ReadonlyMap<string, ImageManifest> | undefined
  build(command: BuildCommand): Task<{
    readonly fault?: LineNote
    readonly notes?: readonly LineNote[]
    readonly copied?: readonly string[]
  }>
  /** Stores a successful build, so that a run without its history can repeat it. */
  recordBuild(command: BuildCommand): void
  /** Returns an error message on failure. */
  setTag(tag: ImageTag): string | undefined
}
