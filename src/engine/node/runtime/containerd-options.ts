// The configuration of a machine's container runtime, like containerd's `config.toml`.

import { currentRepository } from '../../api/images/former-images'
import type { ProcessEnv } from '../../sim/process'
import type { Image } from '../../userland/images/image'
import { hasLazyServer, serversModule } from '../../userland/images/servers-module'
import { utilitiesModule } from '../../userland/shell/utilities-module'
import type { ProcessProgramFactory, ProcessService } from './component'
import type { NativePrograms } from './container-options'
import type { ContainerConfig, SandboxConfig } from './cri'
import { parseImageName, repositoryOf } from './images/image-name'
import type { RegistryContact } from './images/registry'
import type { UserImages } from './images/user-images'
import type { PodProgram } from './pod-program'
import type { RuntimeKind } from './runtime-kind'
import type { ShimOptions } from './shim'

export interface ContainerdOptions extends ShimOptions {
  /**
   * The native programs of control-plane images, by repository, such as
   * `registry.k8s.io/kube-apiserver`.
   */
  readonly processPrograms?: { readonly [repository: string]: ProcessProgramFactory }
  readonly processServices?: { readonly [repository: string]: ProcessService }
  /**
   * The native programs that can run in any pod and use the pod's network, such as CoreDNS, by
   * repository.
   */
  readonly podPrograms?: { readonly [repository: string]: PodProgram }
  /** The names of the images that are preinstalled on the machine. */
  readonly preloadedImages?: readonly string[]
  /** The runtime to imitate: containerd (the default), CRI-O or Docker. */
  readonly kind?: RuntimeKind
  /** The images that the user has built or described. Defaults to none. */
  readonly userImages?: UserImages
  /** Undefined if every registry is always reachable and up. */
  readonly contactRegistry?: (env: ProcessEnv, host: string) => RegistryContact
}

/**
 * Returns the native programs of an image, or undefined. Control-plane programs run only in
 * hostNetwork pods in kube-system, except for the scheduler.
 */
export function nativePrograms(
  options: ContainerdOptions,
  { pod, config, image }: NewContainer,
): NativePrograms | undefined {
  if (image.isStandIn) return undefined
  const { processPrograms, processServices, podPrograms } = options
  const repository = currentRepository(repositoryOf(parseImageName(config.image)))
  const mayBeProcess =
    (pod.hostNetwork && pod.namespace === 'kube-system') || repository.endsWith('/kube-scheduler')
  const processProgram = mayBeProcess ? processPrograms?.[repository] : undefined
  const podProgram = podPrograms?.[repository]
  if (!processProgram && !podProgram) return undefined
  return { processProgram, processService: processServices?.[repository], podProgram }
}

/** A container that is about to be created. */
export interface NewContainer {
  readonly pod: SandboxConfig
  readonly config: ContainerConfig
  readonly image: Image
}

/** Preloads the programs that a container is likely to run, so that its start doesn't wait (K30). */
export function preloadPrograms(
  env: ProcessEnv,
  options: ContainerdOptions,
  { pod, config, image }: NewContainer,
): void {
  if (nativePrograms(options, { pod, config, image })) return
  const isPlainNginx = image.repository.endsWith('/nginx') && !config.command && !config.args
  if (!isPlainNginx) env.preload(utilitiesModule)
  if (hasLazyServer(image)) env.preload(serversModule)
}
