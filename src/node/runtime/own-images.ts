import { guessedImage } from '../../userland/images/guess'
import type { Image } from '../../userland/images/image'
import { describedProgram, type ProgramDescription } from '../../userland/images/servers/described'
import { describedProgramName } from '../../userland/images/servers/guess'
import { digestOf, fullImageName, type ImageName, parseImageName, repositoryOf } from './image-name'
import { type ImageManifest, manifestOf, type Resolution, resolveImage } from './registry'
import type { Userland } from './userland'

/** Of an image that exists because somebody told of it: small, as one's own are. */
const toldBytes = 12_000_000

interface Told {
  readonly program: ProgramDescription
  /** Each image that got this program, so that its containers share one. */
  readonly images: WeakMap<Image, Image>
}

/**
 * The user's own images. They are in a registry and on every machine of the cluster at once, as after
 * `kind load docker-image`, and so a pod may forbid to pull them. Of an image that exists and is only
 * guessed, the user can tell what it does.
 */
export class OwnImages {
  readonly #images = new Map<string, ImageManifest>()
  readonly #told = new Map<string, Told>()
  /** Counts what was built: each has a digest of its own. */
  #built = 0
  readonly #userland: () => Userland

  constructor(userland: () => Userland) {
    this.#userland = userland
  }

  /** Returns why it cannot be described, if so. */
  describe(names: readonly string[], program: ProgramDescription): string | undefined {
    const parsed = names.map(parseImageName)
    for (const name of parsed) {
      const found = this.resolve(name)
      const { guess, built } = found.ok ? found.manifest.image : { guess: true }
      if (!guess && !built) {
        const full = fullImageName(name)
        return `${full} is known here, so it can't be described. Use an image name of your own.`
      }
    }
    for (const name of parsed) {
      const full = fullImageName(name)
      if (!this.resolve(name).ok) {
        this.#images.set(full, manifestOf(name, guessedImage(repositoryOf(name), toldBytes)))
      }
      this.#told.set(full, { program, images: new WeakMap() })
    }
    return undefined
  }

  /** Loads a new image under its names. What was told of an older one is no longer true. */
  add(names: readonly string[], image: Image, addedBytes: number): void {
    for (const name of names.map(parseImageName)) {
      const full = fullImageName(name)
      const sizeBytes = image.sizeBytes + addedBytes
      const digest = digestOf(`${full} ${++this.#built}`)
      const own = { ...image, repository: repositoryOf(name), sizeBytes }
      const manifest = manifestOf({ ...name, digest }, own)
      this.#images.set(full, manifest)
      this.#told.delete(full)
    }
  }

  /** What the registries answer. */
  resolve(name: ImageName): Resolution {
    const manifest = this.#images.get(fullImageName(name))
    return manifest ? { ok: true, manifest } : resolveImage(name, this.#userland)
  }

  /** What a machine has under a name, after what it has pulled. */
  find(fullName: string, pulled: ImageManifest | undefined): ImageManifest | undefined {
    const manifest = this.#images.get(fullName) ?? pulled
    const told = this.#told.get(fullName)
    return manifest && told ? withProgram(manifest, told) : manifest
  }
}

function withProgram(manifest: ImageManifest, { program, images }: Told): ImageManifest {
  const { image } = manifest
  let known = images.get(image)
  if (!known) {
    const programs = { ...image.programs, [describedProgramName]: describedProgram(program) }
    known = { ...image, programs, isUserDescribed: true }
    images.set(image, known)
  }
  return { ...manifest, image: known }
}
