import { isPrivateImage, type Login } from '../../../api/images/private-image'
import type { ProcessEnv } from '../../../sim/process'
import { Future } from '../../../sim/task'
import { type Micros, millis } from '../../../sim/time'
import { guessedGap } from '../../../std/gap'
import { isUserKnown } from '../../../userland/images/image'
import type { ContainerConfig, CriResult, ImageStatus, SandboxConfig } from '../cri'
import { imageLayers } from '../resources/container-disk'
import type { RuntimeKind } from '../runtime-kind'
import { fullImageName, fullNameOf, type ImageName, parseImageName } from './image-name'
import {
  type ImageManifest,
  type ImageResolution,
  type RegistryContact,
  resolveAs,
  resolveThrough,
} from './registry'
import type { UserImages } from './user-images'

/** Like that of a registry mirror in the same data center: a pull of nginx takes 0.6 s. */
const downloadBytesPerSecond = 250_000_000
/** Measured in compressed bytes. */
const unpackBytesPerSecond = 250_000_000

/** An image pull in progress. Times are virtual, in microseconds. */
export interface ImagePull {
  /** The image being pulled, named as in the pod spec. */
  readonly image: string
  readonly startedAt: Micros
  /** When the pull will finish. Absent if it is going to fail. */
  readonly endsAt?: Micros
}

const imagesFile = 'containerd/images'
/** The disk space per compressed byte: containerd keeps each layer, and its unpacked snapshot. */
const diskBytesPerByte = 3.5

/**
 * containerd's image store: the images that a node has pulled, with their layers. It is persisted
 * on the machine's disk.
 */
export class ImageStore {
  readonly #env: ProcessEnv
  readonly #userImages: UserImages
  readonly #kind: Pick<RuntimeKind, 'pullError'>
  readonly #byName = new Map<string, ImageManifest>()
  #statuses: readonly ImageStatus[] | undefined
  /** The image pulls in progress. The array is replaced on every change. */
  pulls: readonly ImagePull[] = []

  constructor(env: ProcessEnv, userImages: UserImages, kind: Pick<RuntimeKind, 'pullError'>) {
    this.#kind = kind
    this.#env = env
    this.#userImages = userImages
    for (const record of env.disk.read(imagesFile) ?? []) {
      const { names, id } = record as ImageStatus
      for (const name of names) this.#add(name, userImages.docker.versions.get(id))
    }
  }

  /** The images that were pulled or loaded, by full name. */
  get manifests(): ReadonlyMap<string, ImageManifest> {
    return this.#byName
  }

  /** Whether the user's computer has an image of this name. */
  isInDocker(name: string): boolean {
    return this.#userImages.docker.local.has(fullNameOf(name))
  }

  /** Stores an image, in place of an earlier one with that name. */
  put(fullName: string, manifest: ImageManifest): void {
    this.#add(fullName, manifest)
    this.#save()
  }

  /** Adds the images that are preinstalled on the machine. Called on every start of the runtime. */
  preload(names: readonly string[]): void {
    for (const name of names)
      if (!this.manifest(name)) this.#add(fullImageName(parseImageName(name)))
    this.#chargeDisk()
  }

  /**
   * Returns all images on the node. The array is replaced only when an image is added or removed.
   */
  list(): readonly ImageStatus[] {
    this.#statuses ??= [...this.#byName].map(([name, manifest]) => statusOf(name, manifest))
    return this.#statuses
  }

  status(name: string): ImageStatus | undefined {
    const fullName = fullImageName(parseImageName(name))
    const manifest = this.manifest(name)
    return manifest && statusOf(fullName, manifest)
  }

  manifest(name: string): ImageManifest | undefined {
    const fullName = fullImageName(parseImageName(name))
    return this.#userImages.find(fullName, this.#byName.get(fullName))
  }

  /** Like `manifest`, but with the image that stands in for the container's own, if any. */
  manifestFor(pod: SandboxConfig, config: ContainerConfig): ImageManifest | undefined {
    const manifest = this.manifest(config.image)
    const image = this.#userImages.standIns.imageFor(pod, config)
    return manifest && image ? { ...manifest, image } : manifest
  }

  /** Finds what a pull would get, and what it meets on its way to the registry. */
  resolve(
    name: string,
    contact: (host: string) => RegistryContact | undefined,
    login: Login = 'none',
  ): { parsed: ImageName; reached: RegistryContact | undefined; resolution: ImageResolution } {
    const parsed = parseImageName(name)
    const found = this.#userImages.resolve(parsed)
    const isOwn = this.#userImages.find(fullImageName(parsed), undefined) !== undefined
    const hasRegistry = !isOwn && (found.ok || found.failure.kind !== 'unreachable')
    const reached = hasRegistry ? contact(parsed.host) : undefined
    const resolution = reached ? resolveThrough(reached, parsed, found) : found
    const needsLogin = !isOwn && isPrivateImage(name)
    return { parsed, reached, resolution: needsLogin ? resolveAs(login, resolution) : resolution }
  }

  /**
   * Pulls an image. The duration depends on the size of the layers that the node doesn't have yet.
   */
  pull(
    name: string,
    contact: (host: string) => RegistryContact | undefined,
    login?: Login,
  ): Future<CriResult<ImageStatus>> {
    const result = new Future<CriResult<ImageStatus>>()
    const { parsed, reached, resolution } = this.resolve(name, contact, login)
    const { clock, random, causes, self } = this.#env
    const lookup = (reached?.delay ?? 0) + millis(random.between(49, 51))
    if (!resolution.ok) {
      if (resolution.failure.isGuess) {
        const notice = `You built ${name} without pushing it, so Kubarium guesses that no registry has it`
        causes.gaps.add(guessedGap('image', name, notice), { machine: self.machine, image: name })
      }
      this.#trackPull(result, { image: name, startedAt: clock.monotonic() })
      clock.after(
        lookup,
        () =>
          result.resolve({ ok: false, error: this.#kind.pullError(parsed, resolution.failure) }),
        'image.pull',
      )
      return result
    }
    const presentLayers = new Set<string>()
    for (const { layers } of this.#byName.values())
      for (const { digest } of layers) presentLayers.add(digest)
    const missing = resolution.manifest.layers.filter((layer) => !presentLayers.has(layer.digest))
    const bytes = missing.reduce((sum, layer) => sum + layer.bytes, 0)
    const duration: Micros = lookup + this.#transferTime(bytes)
    const startedAt = clock.monotonic()
    this.#trackPull(result, { image: name, startedAt, endsAt: startedAt + duration })
    clock.after(
      duration,
      () => {
        const name = fullImageName(parsed)
        this.put(name, resolution.manifest)
        result.resolve({ ok: true, value: statusOf(name, resolution.manifest) })
      },
      'image.pull',
    )
    return result
  }

  remove(name: string): void {
    if (!this.#byName.delete(fullImageName(parseImageName(name)))) return
    this.#statuses = undefined
    this.#save()
  }

  #trackPull(result: Future<unknown>, pull: ImagePull): void {
    this.pulls = [...this.pulls, pull]
    result.onDone(() => {
      this.pulls = this.pulls.filter((other) => other !== pull)
    })
  }

  #transferTime(bytes: number): Micros {
    const seconds = bytes / downloadBytesPerSecond + bytes / unpackBytesPerSecond
    return Math.round(seconds * 1_000_000)
  }

  #add(fullName: string, manifest = this.#userImages.find(fullName, undefined)): void {
    const found = manifest
      ? ({ ok: true, manifest } as const)
      : this.#userImages.resolvePublic(parseImageName(fullName))
    if (found.ok) this.#byName.set(fullName, found.manifest)
    this.#statuses = undefined
  }

  #save(): void {
    this.#env.disk.put(imagesFile, this.list())
    this.#env.disk.sync()
    this.#chargeDisk()
  }

  #chargeDisk(): void {
    const bytesByDigest = new Map<string, number>()
    for (const { layers } of this.#byName.values())
      for (const { digest, bytes } of layers) bytesByDigest.set(digest, bytes)
    const total = [...bytesByDigest.values()].reduce((sum, bytes) => sum + bytes, 0)
    imageLayers(this.#env.host).set('all', Math.ceil((total * diskBytesPerByte) / 4_096) * 4_096)
  }
}

function statusOf(name: string, { id, sizeBytes, image }: ImageManifest): ImageStatus {
  const status = { names: [name], id, sizeBytes, user: image.user }
  return isUserKnown(image) ? status : { ...status, isUserUnknown: true }
}
