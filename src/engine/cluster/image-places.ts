import { dockerPlace, type ImagePlace, type PushedTag, registryPlace } from '../lab/commands/docker'
import {
  fullImageName,
  fullNameOf,
  parseImageName,
  repositoryOf,
} from '../node/runtime/images/image-name'
import type { ImageManifest } from '../node/runtime/images/registry'
import type { UserImages } from '../node/runtime/images/user-images'
import type { Simulation } from '../sim/simulation'
import { runtimeOf } from './observe/inspection'

/** Moves images between the user's Docker daemon, the registries and the nodes. */
export class ImagePlaces {
  readonly images: UserImages
  readonly #sim: Simulation

  constructor(sim: Simulation, images: UserImages) {
    this.#sim = sim
    this.images = images
  }

  /** Returns the images of Docker or a node by full name. Undefined if the node's runtime is down. */
  list(place: ImagePlace): ReadonlyMap<string, ImageManifest> | undefined {
    return place === dockerPlace ? this.images.docker.local : this.#storeOf(place)?.manifests
  }

  /** Finds an image in a place, or else in its registry. */
  resolve(place: ImagePlace, image: string) {
    const name = parseImageName(image)
    const manifest = this.list(place)?.get(fullImageName(name))
    return manifest ? ({ ok: true, manifest } as const) : this.images.resolve(name)
  }

  /** Returns an error message on failure. */
  setTag({ image, places, source }: PushedTag): string | undefined {
    const down = places.find((place) => place !== registryPlace && !this.list(place))
    if (down) return `the container runtime of ${down} isn't running`
    const found = source && this.resolve(source.place, source.image)
    if (found && !found.ok) return found.failure.why
    const isNewName = source !== undefined && fullNameOf(source.image) !== fullNameOf(image)
    if (isNewName) this.images.docker.ownNames.add(fullNameOf(image))
    for (const place of places) {
      if (found) this.#put(place, image, found.manifest)
      else if (place === dockerPlace) this.images.docker.local.delete(fullNameOf(image))
      else this.#storeOf(place)?.remove(image)
    }
    return undefined
  }

  addBuilt(place: ImagePlace, image: string, manifest: ImageManifest): void {
    this.images.docker.ownNames.add(fullNameOf(image))
    this.#put(place, image, manifest)
  }

  #put(place: ImagePlace, image: string, source: ImageManifest): void {
    const { local, pushed, versions } = this.images.docker
    const name = fullNameOf(image)
    const id = source.id.replace(/^[^@]*/, repositoryOf(parseImageName(image)))
    const manifest = { ...source, id }
    versions.set(id, manifest)
    if (place === dockerPlace) local.set(name, manifest)
    else if (place === registryPlace) pushed.set(name, manifest).set(id, manifest)
    else this.#storeOf(place)?.put(name, manifest)
  }

  #storeOf(node: string) {
    const machine = this.#sim.machine(node)
    return machine && runtimeOf(machine)?.imageStore()
  }
}
