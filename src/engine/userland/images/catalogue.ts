// The catalogue of built-in images, and the rules that decide which other images exist in a
// registry.
import { currentRepository } from '../../api/images/former-images'
import { hasTag, isOfficialImage } from '../../api/images/image-tags'
import { hash32 } from '../../sim/random'
import { isNamedAbsent } from './absent-names'
import { once } from './bases/base'
import type { CatalogueEntry } from './define'
import { nonReleaseImages } from './families/all'
import { releaseImages } from './families/release'
import { guessedImage } from './guess'
import type { Image } from './image'
import { isMisspelled } from './misspelled'

/** Returns the repositories of all images in the catalogue. */
export const repositories = (): readonly string[] => catalogue().map(({ repository }) => repository)

/** The result of looking up a repository and a tag in a registry. */
export type FindImageResult =
  | { readonly ok: true; readonly image: Image }
  /**
   * A failed image lookup. `missing` is `repository` if the repository doesn't exist, and `tag` if
   * it exists but lacks the tag.
   */
  | { readonly ok: false; readonly missing: 'repository' | 'tag' }

const officialRepository = /^docker\.io\/library\/(.+)$/

const catalogue = once(() => [...releaseImages, ...nonReleaseImages])
const exactEntries = once(() => byRepository(catalogue()))
const wildcardEntries = once(() => catalogue().filter(({ repository }) => repository.endsWith('*')))

function byRepository(entries: readonly CatalogueEntry[]): ReadonlyMap<string, CatalogueEntry> {
  const withoutWildcard = entries.filter(({ repository }) => !repository.endsWith('*'))
  return new Map(withoutWildcard.map((entry) => [entry.repository, entry]))
}

/**
 * Looks up an image in a repository such as `docker.io/library/nginx`. `tag` is empty for an image
 * that is referenced by digest. These rules apply in order:
 * 1. A name without a slash must be an official Docker Hub image, with one of its real tags.
 * 2. An image in the catalogue has the tags that its entry allows.
 * 3. A name such as `does-not-exist`, or a typo of a name in the catalogue, doesn't exist.
 * 4. Every other image exists, and its behavior is guessed.
 */
export function findImage(name: string, tag: string): FindImageResult {
  const repository = exactEntries().has(name) ? name : currentRepository(name)
  const officialName = officialRepository.exec(repository)?.[1]
  if (officialName !== undefined && !isOfficialImage(officialName))
    return { ok: false, missing: 'repository' }
  const catalogueEntry =
    exactEntries().get(repository) ??
    wildcardEntries().find((entry) =>
      [name, repository].some((one) => one.startsWith(entry.repository.slice(0, -1))),
    )
  if (!catalogueEntry && officialName === undefined && isAbsent(repository)) {
    return { ok: false, missing: 'repository' }
  }
  const tagExists =
    tag === '' ||
    (officialName === undefined
      ? !isNamedAbsent(tag) && (catalogueEntry?.tags?.test(tag) ?? true)
      : hasTag(officialName, tag))
  if (!tagExists) return { ok: false, missing: 'tag' }
  return { ok: true, image: catalogueEntry?.image(tag) ?? getGuessedImage(repository) }
}

function isAbsent(repository: string): boolean {
  const path = repository.slice(repository.indexOf('/') + 1)
  if (isNamedAbsent(path)) return true
  return catalogue().some((entry) => isMisspelled(repository, entry.repository))
}

/**
 * The single `Image` for each repository that is not in the catalogue. The runtime compares images
 * by identity, so entries are never removed.
 */
const guessedImages = new Map<string, Image>()

function getGuessedImage(repository: string): Image {
  const existing = guessedImages.get(repository)
  if (existing) return existing
  const image = guessedImage(repository, 20_000_000 + (hash32(repository) % 80_000_000))
  guessedImages.set(repository, image)
  return image
}
