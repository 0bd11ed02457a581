import { fullImageName, type ImageName, repositoryOf } from './image-name'
import { type ImageManifest, type ImageResolution, missingImage } from './registry'

/** The images that the user made with `docker`. A node has one only after a pull or a load. */
export class DockerImages {
  /** The images on the user's computer, by full name. */
  readonly local = new Map<string, ImageManifest>()
  /** The images that the user pushed, by full name and by id. */
  readonly pushed = new Map<string, ImageManifest>()
  /** Every version of every image by id, because a node keeps the version that it got. */
  readonly versions = new Map<string, ImageManifest>()
  /** The full names that the user gave to images. */
  readonly ownNames = new Set<string>()

  /** Corrects the guess that a registry has an image, if the name or its repository is the user's. */
  correctGuess(name: ImageName, found: ImageResolution): ImageResolution {
    if (!found.ok || isPublished(name, found)) return found
    const prefix = `${repositoryOf(name)}@`
    const isPushed = [...this.pushed.keys()].some((id) => id.startsWith(prefix))
    if (!isPushed && !this.ownNames.has(fullImageName(name))) return found
    const { failure } = missingImage(name, isPushed ? 'tag' : 'repository')
    return { ok: false, failure: isPushed ? failure : { ...failure, isGuess: true } }
  }
}

/** Whether a repository is known to be a publisher's: an official image, or one of the catalogue. */
export const isPublished = (name: ImageName, found: ImageResolution): boolean =>
  repositoryOf(name).startsWith('docker.io/library/') || (found.ok && !found.manifest.image.guess)
