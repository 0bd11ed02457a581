// The shortened form of a Helm repository's `index.yaml`, which the host writes and Helm reads.
import { type Fields, fieldOf, isPlainObject } from './plain-object'

/** The fields that searching and downloading need. */
export const keptFields = ['name', 'version', 'appVersion', 'description', 'keywords', 'urls']
export const annotation = 'kubarium/shortened'

/** Undefined unless the text is a JSON object. */
export function parseJsonIndex(text: string): Fields | undefined {
  try {
    return /^\s*\{/.test(text) ? (JSON.parse(text) as Fields) : undefined
  } catch {
    return undefined
  }
}

export function entriesOf({ entries }: Fields): Fields[] {
  return isPlainObject(entries) ? Object.values(entries).flat().filter(isPlainObject) : []
}

export function replaceInUrls(entry: Fields, from: unknown, to: unknown): Fields {
  if (typeof from !== 'string' || typeof to !== 'string' || from === '') return entry
  const urls = [entry.urls].flat().filter((url) => typeof url === 'string')
  return { ...entry, urls: urls.map((url) => url.split(from).join(to)) }
}

/** Returns the entries of an index. If it was shortened, restores what they omit. */
export function restoreIndex(index: Fields): Fields[] {
  if (!fieldOf(index.annotations, annotation)) return entriesOf(index)
  let previous: Fields = {}
  return entriesOf(index).map((entry) => {
    const fields = keptFields.map((name) => [name, name in entry ? entry[name] : previous[name]])
    previous = Object.fromEntries(fields)
    return replaceInUrls(previous, '{}', previous.version)
  })
}
