import officialImages from '../data/official-images.json'

/**
 * All tags that one of Docker Hub's official images has had. A tag starts with one of the
 * `versions`, and `flavours` can follow after hyphens. `1.27.0~5` means 1.27.0 to 1.27.5, `3~5,8`
 * means 3, 4, 5 and 8, and `#` matches a date or a build number. The file is kept by hand.
 */
interface ImageTags {
  readonly versions: string
  readonly flavours?: string
  /**
   * The tag suffixes of the image's small variants, such as `alpine` and `slim`, that exist for its
   * newest version.
   */
  readonly small?: string
}

const tagsByImage = officialImages as { readonly [image: string]: ImageTags }

/**
 * The version ranges of an image's tags, keyed by the prefix before the last number. The pattern
 * `1.27.0~5` is the range 0 to 5 under the key `1.27.`.
 */
type Ranges = ReadonlyMap<string, readonly (readonly [first: number, last: number])[]>

interface TagPatterns {
  readonly literals: ReadonlySet<string>
  readonly ranges: Ranges
}

/** An image with at least this many major versions is usually tagged by its major version alone. */
const manyMajorVersions = 6

/**
 * Whether a name is one of Docker Hub's official images, the only images without a namespace:
 * `nginx` is, `ngnix` is not.
 */
export function isOfficialImage(name: string): boolean {
  return Object.hasOwn(tagsByImage, name)
}

/**
 * Whether an official image has a tag. The version and the flavours are checked separately, so
 * every combination of them is accepted.
 */
export function hasTag(name: string, tag: string): boolean {
  const image = isOfficialImage(name) ? tagsByImage[name] : undefined
  if (!image) return false
  const [version = '', ...flavours] = tag.split('-')
  if (!matchesPatterns(image.versions, version)) return false
  return flavours.every((flavour) => matchesPatterns(image.flavours ?? '', flavour))
}

/**
 * The tags to suggest for an official image: `latest` if it exists, the newest versions in short
 * form, then the newest version's small variants, such as `1.31-alpine`. Empty if the image is not
 * official.
 */
export function suggestedTags(name: string, max = 12): string[] {
  const image = isOfficialImage(name) ? tagsByImage[name] : undefined
  if (!image) return []
  const versions = shortVersions(image.versions)
  const small = image.small?.split(' ') ?? []
  const newest = versions[0]
  const flavoured = newest === undefined ? [] : small.map((flavour) => `${newest}-${flavour}`)
  const named = matchesPatterns(image.versions, 'latest') ? ['latest'] : []
  const rest = versions.slice(0, Math.max(0, max - named.length - flavoured.length))
  return [...named, ...rest, ...flavoured]
}

/**
 * The full version that a tag of an official image points to: 1.27.5 for `1.27-alpine`, the newest
 * for `latest`. Falls back to the version in the tag. Undefined if the image is not official or no
 * version is found.
 */
export function resolveImageVersion(name: string, tag: string): string | undefined {
  const image = isOfficialImage(name) ? tagsByImage[name] : undefined
  if (!image) return undefined
  const requested = /^\d+(\.\d+)*/.exec(tag)?.[0]
  const versions = allVersions(image.versions)
  const matching = versions.filter(
    (v) => !requested || v === requested || v.startsWith(`${requested}.`),
  )
  return matching.sort((a, b) => newestFirst(a, b) || b.length - a.length)[0] ?? requested
}

/**
 * An image's versions in their usual short form, newest first: `1.31`, `1.30`, or `22`, `21` if
 * there are many major versions. `9.4.5` is used if the tag `9.4` does not exist.
 */
function shortVersions(text: string): string[] {
  const versions = allVersions(text).sort(newestFirst)
  const majors = versions.filter((version) => !version.includes('.'))
  if (majors.length >= manyMajorVersions) return majors
  const minors = new Map<string, string>()
  for (const version of versions) {
    const minor = /^\d+\.\d+/.exec(version)?.[0]
    if (minor !== undefined && (version === minor || !minors.has(minor))) minors.set(minor, version)
  }
  return [...minors.values()]
}

function allVersions(text: string): string[] {
  const { literals, ranges } = parsePatterns(text)
  const versions = [...literals].filter((token) => /^\d+(\.\d+)*$/.test(token))
  for (const [prefix, spans] of ranges) {
    if (!/^(\d+\.)*$/.test(prefix)) continue
    for (const [first, last] of spans) {
      for (let number = first; number <= last; number++) versions.push(prefix + number)
    }
  }
  return versions
}

function newestFirst(a: string, b: string): number {
  const [x, y] = [a.split('.').map(Number), b.split('.').map(Number)]
  for (let i = 0; i < 3; i++) if (x[i] !== y[i]) return (y[i] ?? 0) - (x[i] ?? 0)
  return 0
}

function matchesPatterns(text: string, token: string): boolean {
  const { literals, ranges } = parsePatterns(text)
  if (literals.has(token) || literals.has(token.replace(/\d{5,}/g, '#'))) return true
  const number = /(?<!\d)(0|[1-9]\d*)$/.exec(token)?.[0]
  if (number === undefined) return false
  const spans = ranges.get(token.slice(0, -number.length)) ?? []
  return spans.some(([first, last]) => first <= Number(number) && Number(number) <= last)
}

function parsePatterns(text: string): TagPatterns {
  const literals = new Set<string>()
  const ranges = new Map<string, (readonly [number, number])[]>()
  for (const token of text.split(' ')) {
    const match = /^(.*?)((?:\d+(?:~\d+)?,)*\d+(?:~\d+)?)$/.exec(token)
    // A trailing number with a leading zero, as in `24.04`, is a literal and not a range.
    if (!match || /^0\d/.test(match[2] as string)) {
      literals.add(token)
      continue
    }
    const spans = (match[2] as string).split(',').map((span): [number, number] => {
      const [first = '', last = first] = span.split('~')
      return [Number(first), Number(last)]
    })
    const prefix = match[1] as string
    ranges.set(prefix, [...(ranges.get(prefix) ?? []), ...spans])
  }
  return { literals, ranges }
}
