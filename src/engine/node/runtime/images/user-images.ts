import type { StandIns } from '../../../lab/commands/stand-ins'
import { guessedImage } from '../../../userland/images/guess'
import { type Image, isPartial } from '../../../userland/images/image'
import {
  describedProgram,
  type ProgramDescription,
} from '../../../userland/images/stand-ins/described'
import { describedProgramName } from '../../../userland/images/stand-ins/guessed-service'
import type { Userland } from '../userland'
import { DockerImages } from './docker-images'
import { digestOf, fullImageName, type ImageName, parseImageName, repositoryOf } from './image-name'
import { type ImageManifest, type ImageResolution, manifestOf, resolveImage } from './registry'
import { StandInTable } from './stand-ins'

/**
 * The size of an image that exists only because the user described it. It is small, like a typical
 * application image.
 */
const describedImageBytes = 12_000_000

export interface BuiltImage {
  readonly image: Image
  /** The bytes that the build has added to the base image. */
  readonly addedBytes: number
  /** A digest of everything that the build read. */
  readonly cacheKey: string
  /** Whether the image replaces the cached one, as with `--no-cache`. */
  readonly noCache?: boolean | undefined
}

interface Description {
  readonly program: ProgramDescription
  /**
   * Maps each original image to its copy with the described program, so that all containers share
   * one copy.
   */
  readonly images: WeakMap<Image, Image>
}

/**
 * The images that the user has built or described. They are in the registry and on every machine at
 * once, except for those of `docker`, so they work with `imagePullPolicy: Never`. The user can
 * also describe the behavior of an existing image whose program is only guessed.
 */
export class UserImages {
  readonly standIns: StandInTable
  readonly docker = new DockerImages()
  readonly #images = new Map<string, ImageManifest>()
  readonly #descriptions = new Map<string, Description>()
  /** The number of builds so far, which gives each new image a unique digest. */
  #buildCount = 0
  /** The result of each distinct build of the run, by `cacheKey`. It keeps IDs stable, and saves no time. */
  readonly #buildCache = new Map<string, BuiltImage & { readonly digest: string }>()
  readonly #userland: () => Userland

  constructor(userland: () => Userland) {
    this.#userland = userland
    this.standIns = new StandInTable(userland)
  }

  addStandIns(standIns: StandIns): void {
    this.standIns.add(standIns)
    for (const { image, pull } of standIns.containers) {
      const name = parseImageName(image)
      const found = this.resolve(name)
      if (pull === 'preloaded' && found.ok) this.#images.set(fullImageName(name), found.manifest)
    }
  }

  /** Puts an image on every machine: Docker's, the registry's, or else one whose behavior is guessed. */
  load(image: string): void {
    const name = parseImageName(image)
    const found = this.resolve(name)
    const full = fullImageName(name)
    const local = this.docker.local.get(full)
    this.#images.set(full, local ?? (found.ok ? found.manifest : guessedManifest(name)))
  }

  /**
   * Sets the program of the named images to the user's description. Returns an error message if an
   * image is already simulated, or undefined on success.
   */
  describe(names: readonly string[], program: ProgramDescription): string | undefined {
    const parsed = names.map(parseImageName)
    for (const name of parsed) {
      const found = this.resolve(name)
      const image = found.ok ? found.manifest.image : undefined
      if (image && !isPartial(image) && !image.built) {
        const full = fullImageName(name)
        return `${full} is known here, so it can't be described. Use an image name of your own.`
      }
    }
    for (const name of parsed) {
      const full = fullImageName(name)
      if (!this.resolve(name).ok) this.#images.set(full, guessedManifest(name))
      this.#descriptions.set(full, { program, images: new WeakMap() })
    }
    return undefined
  }

  /**
   * Adds a built image under its names, and discards any description of an earlier image with those
   * names.
   */
  add(names: readonly string[], built: BuiltImage): void {
    for (const name of names.map(parseImageName)) {
      const full = fullImageName(name)
      this.#images.set(full, this.newManifest(name, built))
      this.#descriptions.delete(full)
    }
  }

  /** Creates the manifest of a built image, or of the cached one if an earlier build read the same. */
  newManifest(name: ImageName, built: BuiltImage): ImageManifest {
    const buildNumber = ++this.#buildCount
    if (built.noCache || !this.#buildCache.has(built.cacheKey)) {
      const digest = digestOf(`${fullImageName(name)} ${buildNumber}`)
      this.#buildCache.set(built.cacheKey, { ...built, digest })
    }
    const { image, addedBytes, digest } = this.#buildCache.get(built.cacheKey)!
    const sizeBytes = image.sizeBytes + addedBytes
    const named = { ...image, repository: repositoryOf(name), sizeBytes }
    return { ...manifestOf({ ...name, digest }, named), buildNumber }
  }

  /**
   * Resolves an image name as a pull would: among the user's images first, then in the public
   * registries, and then in the registries of a copied cluster.
   */
  resolve(name: ImageName): ImageResolution {
    const full = fullImageName(name)
    const pushed = this.docker.pushed.get(name.digest ? fullImageName({ ...name, tag: '' }) : full)
    const manifest = laterBuild(this.#images.get(full), pushed)
    if (manifest) return { ok: true, manifest }
    const found = this.resolvePublic(name)
    return this.#descriptions.has(full) ? found : this.docker.correctGuess(name, found)
  }

  /** Like `resolve`, but ignores the user's images. */
  resolvePublic(name: ImageName): ImageResolution {
    const exists = this.standIns.exists(name)
    if (exists === false) {
      return { ok: false, failure: { kind: 'absent', why: `${fullImageName(name)}: not found` } }
    }
    const found = resolveImage(name, this.#userland)
    if (found.ok) return found
    // The tags of a private repository are unknown, so all are assumed to exist.
    const isPrivate = found.failure.kind !== 'absent' && this.standIns.hasRepository(name)
    if (!exists && !isPrivate) return found
    return { ok: true, manifest: guessedManifest(name) }
  }

  /**
   * Returns the image that a machine has under a name: the user's image, or else the pulled one,
   * with the user's description applied. Undefined if it has neither.
   */
  find(fullName: string, pulled: ImageManifest | undefined): ImageManifest | undefined {
    const manifest = laterBuild(this.#images.get(fullName), pulled)
    const description = this.#descriptions.get(fullName)
    return manifest && description ? withProgram(manifest, description) : manifest
  }
}

/** Returns the image that is everywhere, unless the other one was built after it. */
function laterBuild(everywhere: ImageManifest | undefined, other: ImageManifest | undefined) {
  const isOtherLater = (other?.buildNumber ?? 0) > (everywhere?.buildNumber ?? 0)
  return isOtherLater ? other : (everywhere ?? other)
}

const guessedManifest = (name: ImageName): ImageManifest =>
  manifestOf(name, guessedImage(repositoryOf(name), describedImageBytes))

function withProgram(manifest: ImageManifest, { program, images }: Description): ImageManifest {
  const { image } = manifest
  let described = images.get(image)
  if (!described) {
    // A partial description from the catalogue would run its own program instead.
    const base =
      image.guess || image.built ? image : guessedImage(image.repository, image.sizeBytes)
    const programs = { ...base.programs, [describedProgramName]: describedProgram(program) }
    described = { ...base, programs, isUserDescribed: true }
    images.set(image, described)
  }
  return { ...manifest, image: described }
}
