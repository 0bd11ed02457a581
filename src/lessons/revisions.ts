// The released revisions of the built-in lessons, against which older results are checked. Like the
// catalog, this module holds the lessons' texts, so the page must import it lazily.
import { firstVersion } from '../lab/build'
import { findLesson } from './catalog'
import index from './released/index.json'

export interface Revision {
  /** See `revisionOf`. */
  readonly hash: string
  /** The first version of Kubarium that had this revision. */
  readonly version: string
  readonly text: string
}

/** For each lesson's id, its hash by version, oldest first. The last one is today's. */
const released: ReadonlyMap<string, { readonly [version: string]: string }> = new Map(
  Object.entries(index),
)

/** The revisions that a later one has replaced, as `ID.VERSION.md`. */
const replacedTexts = import.meta.glob<string>('./released/*.md', {
  query: '?raw',
  import: 'default',
  eager: true,
})

/** Oldest first. Empty unless `id` is a built-in lesson. */
export function revisionsOf(id: string): readonly Revision[] {
  return Object.entries(released.get(id) ?? {}).map(([version, hash]) => {
    const text = replacedTexts[`./released/${id}.${version}.md`] ?? findLesson(id)?.text ?? ''
    return { hash, version, text }
  })
}

/** Data without a hash is from the first version. Undefined if the lesson has no such revision. */
export function findRevision(id: string, hash: string | undefined): Revision | undefined {
  return revisionsOf(id).find((revision) =>
    hash === undefined ? revision.version === firstVersion : revision.hash === hash,
  )
}

/** The id of the built-in lesson that has or had this revision. Undefined for a teacher's own. */
export function builtInIdOf(hash: string): string | undefined {
  return [...released].find(([, hashes]) => Object.values(hashes).includes(hash))?.[0]
}
