import { matchPages } from '#teaching/workshops/format/versions'
import type { Workshop } from '#teaching/workshops/format/workshop'
import { checksumOf, installedFiles } from '#teaching/workshops/play/update'
import type { WorkshopProgress } from '../../session/runs/workshop-progress'

/** The key in `preparedAt` of a changed file that was updated, or that the user chose to keep. */
export const filePart = (location: string): string => `file ${location}`

/** Moves the progress to another version. `before` is undefined if the browser has lost it. */
export function updatedProgress(
  progress: WorkshopProgress,
  before: Workshop | undefined,
  after: Workshop,
): WorkshopProgress {
  const positions = matchPages(before ?? after, after)
  const previous = positions.slice(0, progress.page).findLast((at) => at !== undefined) ?? -1
  const page = positions[progress.page]
  // `scripts 0` is the setup, so the pages' scripts count from 1.
  const scripts = [0, ...positions.map((at) => (at === undefined ? at : at + 1))]
  const preparedAt = renumberKeys(progress.preparedAt, /^(scripts )(\d+)(.*)/, scripts)
  const earlierChecksums = { ...progress.earlierChecksums }
  const [old, files] = [before && installedFiles(before), installedFiles(after)]
  for (const location of new Set([...(old?.keys() ?? []), ...files.keys()])) {
    const file = old?.get(location)
    if (file?.data === files.get(location)?.data) continue
    earlierChecksums[location] = [...(earlierChecksums[location] ?? []), checksumOf(file)]
    delete preparedAt[filePart(location)]
  }
  return {
    ...progress,
    title: after.title,
    page: page ?? Math.min(previous + 1, after.pages.length - 1),
    ...(page === undefined && { scrollTop: 0 }),
    passed: progress.passed?.flatMap((passed) => positions[passed] ?? []) ?? [],
    typedAfter: renumberKeys(progress.typedAfter ?? {}, /^()(\d+)(.*)/, positions),
    preparedAt,
    earlierChecksums,
  }
}

/** `pattern` splits a key around its number. A key whose number has no new one is dropped. */
function renumberKeys(
  values: Readonly<Record<string, number>>,
  pattern: RegExp,
  numbers: readonly (number | undefined)[],
): Record<string, number> {
  const entries = Object.entries(values).flatMap(([key, value]) => {
    const [, start, old, end] = pattern.exec(key) ?? []
    if (old === undefined) return [[key, value]]
    const number = numbers[Number(old)]
    return number === undefined ? [] : [[`${start}${number}${end}`, value]]
  })
  return Object.fromEntries(entries)
}
