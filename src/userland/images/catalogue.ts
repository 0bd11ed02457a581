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

/** Of all images that are described. */
export const repositories = (): readonly string[] => catalogue().map(({ repository }) => repository)

/** What a registry answers for a name and a tag. */
export type Found =
  | { readonly ok: true; readonly image: Image }
  /** `repository`: nobody has one of that name; `tag`: it has no such tag. */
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
 * The image of a repository such as `docker.io/library/nginx`. Rules, in this order: one-word names are
 * Docker Hub's official images, with the tags that those have; the catalogue's have their own; a name
 * that tells that it does not exist, or that misses one of the catalogue by a letter, does not; every
 * other one exists, and what it does is a guess. `tag` is empty for an image named by its digest.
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
 * The one `Image` of each repository that is not in the catalogue. The runtime compares images by
 * identity, so entries are never removed.
 */
const guessedImages = new Map<string, Image>()

function guessed(repository: string): Image {
  const known = guessedImages.get(repository)
  if (known) return known
  const image = guessedImage(repository, 20_000_000 + (hash32(repository) % 80_000_000))
  guessedImages.set(repository, image)
  return image
}
