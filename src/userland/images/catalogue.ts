// The catalogue of built-in images, and the rules that decide which other images exist in a
// registry.
import { hasTag, isOfficialImage } from '../../api/machinery/image-tags'
import { hash32 } from '../../sim/random'
import { isNamedAbsent } from './absent-names'
import { once } from './bases/base'
import type { Description } from './define'
import { describedImages } from './families/all'
import { releaseImages } from './families/release'
import { guessedImage } from './guess'
import type { Image } from './image'
import { isNearMiss } from './near-miss'

/** Returns the repositories of all images in the catalogue. */
export const repositories = (): readonly string[] => catalogue().map(({ repository }) => repository)

/** The result of looking up a repository and a tag in a registry. */
export type Found =
  | { readonly ok: true; readonly image: Image }
  /**
   * `missing` is `repository` if the repository doesn't exist, and `tag` if it exists but lacks the
   * tag.
   */
  | { readonly ok: false; readonly missing: 'repository' | 'tag' }

const official = /^docker\.io\/library\/(.+)$/

const catalogue = once(() => [...releaseImages, ...describedImages])
const exact = once(() => byRepository(catalogue()))
const prefixes = once(() => catalogue().filter(({ repository }) => repository.endsWith('*')))

function byRepository(entries: readonly Description[]): ReadonlyMap<string, Description> {
  const whole = entries.filter(({ repository }) => !repository.endsWith('*'))
  return new Map(whole.map((entry) => [entry.repository, entry]))
}

/**
 * Looks up an image in a repository such as `docker.io/library/nginx`. `tag` is empty for an image
 * that is referenced by digest. These rules apply in order:
 * 1. A name without a slash must be an official Docker Hub image, with one of its real tags.
 * 2. An image in the catalogue has the tags that its entry allows.
 * 3. A name such as `does-not-exist`, or a typo of a name in the catalogue, doesn't exist.
 * 4. Every other image exists, and its behavior is guessed.
 */
export function findImage(repository: string, tag: string): Found {
  const word = official.exec(repository)?.[1]
  if (word !== undefined && !isOfficialImage(word)) return { ok: false, missing: 'repository' }
  const known =
    exact().get(repository) ??
    prefixes().find((entry) => repository.startsWith(entry.repository.slice(0, -1)))
  if (!known && word === undefined && isAbsent(repository)) {
    return { ok: false, missing: 'repository' }
  }
  const hasIt =
    tag === '' ||
    (word === undefined
      ? !isNamedAbsent(tag) && (known?.tags?.test(tag) ?? true)
      : hasTag(word, tag))
  if (!hasIt) return { ok: false, missing: 'tag' }
  return { ok: true, image: known?.image(tag) ?? guessed(repository) }
}

function isAbsent(repository: string): boolean {
  const path = repository.slice(repository.indexOf('/') + 1)
  if (isNamedAbsent(path)) return true
  return catalogue().some((entry) => isNearMiss(repository, entry.repository))
}

/**
 * The single `Image` for each repository that is not in the catalogue. The runtime compares images
 * by identity, so entries are never removed.
 */
const guessedImages = new Map<string, Image>()

function guessed(repository: string): Image {
  const known = guessedImages.get(repository)
  if (known) return known
  const image = guessedImage(repository, 20_000_000 + (hash32(repository) % 80_000_000))
  guessedImages.set(repository, image)
  return image
}
