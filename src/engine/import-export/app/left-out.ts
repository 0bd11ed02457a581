// Explains why files aren't part of the app that was opened, for the page and for the command.
import type { AppCandidate } from './candidates'
import type { FileClass } from './classify'
import { composeAdvice } from './compose'
import { checkStoredSizes, OpenError } from './limits'
import { baseName, isBelow, isIgnored, isVendored, isYamlOrJson, parentOf } from './paths'

export interface FileListing {
  /** The directory that the user opened. */
  readonly root: string
  readonly sizes: ReadonlyMap<string, number>
  readonly classes: ReadonlyMap<string, FileClass>
}

export interface LeftOutFile {
  /** Relative to the listing's root. */
  readonly path: string
  /** Completes a sentence that begins with the path. */
  readonly reason: string
  /** Whether it looks like one of the app's manifests, so that the app may be incomplete. */
  readonly isMissed: boolean
}

const linkReason = "is a link, which isn't followed. Replace it with a copy"

/** Throws an `OpenError` unless all of the candidate's files can be copied. */
export function checkChosen({ root, sizes, classes }: FileListing, { files }: AppCandidate): void {
  const link = files.find((path) => classes.get(path)?.kind === 'link')
  if (link) throw new OpenError(`Its ${shownPath(link, root)} ${linkReason}.`)
  checkStoredSizes(files, (path) => sizes.get(path)!)
}

/** Returns a sentence for each of the files that looks like one of the app's manifests. */
export const describeMissed = (files: readonly LeftOutFile[]): readonly string[] =>
  files.flatMap(({ path, reason, isMissed }) =>
    isMissed ? `${path} was left out, because it ${reason}.` : [],
  )

export function describeMissingApp(listing: FileListing): string {
  const { root, classes } = listing
  const [first] = leftOutFiles(listing, { kind: 'manifests', path: root, files: [] }, [])
  if (first?.isMissed) return `${first.path} ${first.reason}.`
  const [compose] = [...classes].find(([, { kind }]) => kind === 'compose') ?? []
  if (compose) return `Its ${baseName(compose)} is a Docker Compose file. ${composeAdvice}`
  return 'It has no manifest, kustomization or chart. A manifest is YAML or JSON with an apiVersion and a kind.'
}

/** Lists the missed files first, and then the other YAML and JSON files. */
export function leftOutFiles(
  listing: FileListing,
  chosen: AppCandidate,
  candidates: readonly AppCandidate[],
): readonly LeftOutFile[] {
  const { root, sizes, classes } = listing
  const used = new Set(chosen.files)
  const directory = used.has(chosen.path) ? parentOf(chosen.path) : chosen.path
  const others = candidates.filter(({ path }) => !isBelow(`${directory}/`, path))
  const objectsIn = (path: string) => {
    const found = classes.get(path)
    return found?.kind === 'manifest' ? found.objects : []
  }
  const applied = new Set(chosen.files.flatMap(objectsIn))
  const isPlain = chosen.kind === 'manifests'
  const explain = (path: string): readonly [reason: string, isMissed?: boolean] => {
    const found = classes.get(path)
    const other = others.find((one) => isBelow(path, one.path))
    const isInside = isPlain ? isBelow(path, directory) : parentOf(path) === directory
    // Only readable manifests determine `directory`, so an unreadable one may be outside of it.
    const isNear = isPlain && !other && isBelow(path, root) && !isVendored(path, root)
    if (isIgnored(path, root)) return ['belongs to a tool or the system']
    if (found?.kind === 'link')
      return [
        linkReason,
        isNear && (isYamlOrJson(path) || (isInside && /\/[a-z\d_-]+$/.test(path))),
      ]
    if (chosen.kind === 'chart' && isBelow(path, directory)) return ['is in .helmignore']
    if (found?.kind === 'skipped') return ["isn't named like a manifest, so it wasn't downloaded"]
    if (found?.kind === 'broken') return [found.reason, isNear]
    if (found?.kind === 'compose') return ['is a Compose file']
    if (found?.kind === 'other') return ["isn't a manifest"]
    // A patch only repeats objects that are applied. A variant that wasn't chosen mostly does.
    const addedCount = objectsIn(path).filter((object) => !applied.has(object)).length
    const isVariant =
      addedCount < objectsIn(path).length / 2 && candidates.some((one) => one.path === path)
    if (isInside && addedCount > 0 && !(isPlain && isVariant)) {
      if (!isPlain) return ["isn't listed in the kustomization"]
      return [
        isVendored(path, root) ? 'is below vendor or .github' : 'belongs to another app',
        true,
      ]
    }
    if (found || other?.kind === 'chart') return ["isn't part of the chosen app"]
    if (isYamlOrJson(path))
      return ['is too large to read. Split it', isNear && (isInside || !/json$/i.test(path))]
    return ["doesn't end in .yaml, .yml or .json", isNear && /\.ya?ml\.txt$/i.test(path)]
  }
  const rank = ({ path, isMissed }: LeftOutFile) => (isMissed ? 0 : isYamlOrJson(path) ? 1 : 2)
  return [...sizes.keys()]
    .filter((path) => !used.has(path))
    .map((path) => {
      const [reason, isMissed = false] = explain(path)
      return { path: shownPath(path, root), reason, isMissed }
    })
    .sort((a, b) => rank(a) - rank(b))
}

const shownPath = (path: string, root: string): string =>
  isBelow(path, root) ? path.slice(root.length + 1) : baseName(path)
