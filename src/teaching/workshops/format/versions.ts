// Compares two versions of a workshop.
import { readTextOrNone } from './files'
import type { Workshop, WorkshopFiles, WorkshopPage } from './workshop'

/** How many of the smaller folder's paths the other one must have. A course may grow each week. */
const sharedFractionMin = 0.5

/** Whether two folders are probably versions of one workshop. */
export function isSimilarFolder(a: WorkshopFiles, b: WorkshopFiles): boolean {
  const shared = [...a.files.keys()].filter((path) => b.files.has(path)).length
  return a.name === b.name && shared >= Math.min(a.files.size, b.files.size) * sharedFractionMin
}

/** The most reliable first. The text precedes the path, because a new step renumbers the files. */
const pageKeys: readonly ((workshop: Workshop, page: WorkshopPage) => string)[] = [
  (workshop, { path }) => `${path}\0${readTextOrNone(workshop, path)}`,
  (workshop, { path }) => readTextOrNone(workshop, path),
  (_, { path }) => path,
  (_, { title }) => title,
]

/** Returns the position in `after` of each page of `before`. Undefined for a deleted page. */
export function matchPages(before: Workshop, after: Workshop): readonly (number | undefined)[] {
  const positions = before.pages.map((): number | undefined => undefined)
  for (const keyOf of pageKeys) {
    const keys = after.pages.map((page) => keyOf(after, page))
    for (const [index, page] of before.pages.entries()) {
      const key = keyOf(before, page)
      const found = keys.findIndex((other, at) => other === key && !positions.includes(at))
      if (found >= 0) positions[index] ??= found
    }
  }
  return positions
}
