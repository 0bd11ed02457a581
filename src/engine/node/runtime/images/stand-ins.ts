import type { StandIns } from '../../../lab/commands/stand-ins'
import type { Image } from '../../../userland/images/image'
import type { ContainerConfig, SandboxConfig } from '../cri'
import type { Userland } from '../userland'
import { fullImageName, type ImageName, parseImageName, repositoryOf } from './image-name'

/** The containers of a copied cluster, in which a stand-in runs instead of the image's program. */
export class StandInTable {
  readonly #userland: () => Userland
  readonly #byNamespace = new Map<string, Required<StandIns>>()
  /** Whether each image of the copy can be pulled, by full name. */
  readonly #exists = new Map<string, boolean>()
  readonly #repositories = new Set<string>()
  /** One image for each behavior, because the runtime compares images by identity. */
  readonly #images = new Map<string, Image>()

  constructor(userland: () => Userland) {
    this.#userland = userland
  }

  /** Sets the stand-ins of a namespace. */
  add({ exits = [], servers = [], ...rest }: StandIns): void {
    this.#byNamespace.set(rest.namespace, { ...rest, exits, servers })
    for (const { image, pull } of rest.containers) {
      const name = parseImageName(image)
      this.#exists.set(fullImageName(name), pull !== 'fails')
      if (pull !== 'fails') this.#repositories.add(repositoryOf(name))
    }
  }

  /** Whether the real cluster could pull an image. Undefined if it didn't use the image. */
  exists(name: ImageName): boolean | undefined {
    return this.#exists.size > 0 ? this.#exists.get(fullImageName(name)) : undefined
  }

  /** Whether the real cluster pulled from an image's repository. */
  hasRepository(name: ImageName): boolean {
    return this.#repositories.has(repositoryOf(name))
  }

  /** The image that a container runs instead of its own. Undefined if it isn't a stand-in. */
  imageFor(pod: SandboxConfig, config: ContainerConfig): Image | undefined {
    const standIns = this.#byNamespace.get(pod.namespace)
    if (!standIns) return undefined
    const repository = repositoryOf(parseImageName(config.image))
    const matches = standIns.containers.filter(
      ({ name, image }) =>
        name === config.name && repositoryOf(parseImageName(image)) === repository,
    )
    if (matches.length === 0) return undefined
    const isThis = (rule: { readonly pod: string; readonly container: string }) =>
      rule.container === config.name &&
      (rule.pod.endsWith('-') ? pod.name.startsWith(rule.pod) : pod.name === rule.pod)
    const behavior = {
      ports: [...new Set(matches.flatMap(({ ports = [] }) => ports))],
      isServer: standIns.servers.some(isThis),
      exitCode: standIns.exits.find((exit) => isThis(exit) && exit.image === config.image)
        ?.exitCode,
    }
    const key = `${repository} ${JSON.stringify(behavior)}`
    const image = this.#images.get(key) ?? this.#userland().standInImage(repository, behavior)
    this.#images.set(key, image)
    return image
  }
}
