// The index of the built-in lessons' released revisions, against which older results are checked.
import { firstVersion } from '#engine/lab/runs/build'
import { findLesson } from './catalog'
import { type LessonEntry, type LoadedLessonFile, toLessonFile } from './lesson-file'
import index from './released/index.json'

export interface LessonRevision extends LoadedLessonFile {
  /** See `revisionOf`. */
  readonly hash: string
  /** The first version of Kubarium that had this revision. */
  readonly version: string
}

/** For each lesson's id, its hash by version, oldest first. The last one is today's. */
const released: ReadonlyMap<string, { readonly [version: string]: string }> = new Map(
  Object.entries(index),
)

/** The revisions that a later one has replaced, as `ID.VERSION.md`. */
const replacedEntries: Record<string, LessonEntry> = import.meta.glob('./released/*.md', {
  query: '?entry',
  import: 'default',
  eager: true,
})
const replacedFiles: ReadonlyMap<string, LoadedLessonFile> = new Map(
  Object.entries(replacedEntries).map(([path, entry]) => [path, toLessonFile(entry)]),
)

/** Oldest first. Empty unless `id` is a built-in lesson. */
export function revisionsOf(id: string): readonly LessonRevision[] {
  return Object.entries(released.get(id) ?? {}).flatMap(([version, hash]) => {
    const file = replacedFiles.get(`./released/${id}.${version}.md`) ?? findLesson(id)
    return file ? { ...file, hash, version } : []
  })
}

/** Data without a hash is from the first version. Undefined if the lesson has no such revision. */
export function findRevision(id: string, hash: string | undefined): LessonRevision | undefined {
  return revisionsOf(id).find((revision) =>
    hash === undefined ? revision.version === firstVersion : revision.hash === hash,
  )
}

/** The id of the built-in lesson that has or had this revision. Undefined for a teacher's own. */
export function builtInIdOf(hash: string): string | undefined {
  return [...released].find(([, hashes]) => Object.values(hashes).includes(hash))?.[0]
}
