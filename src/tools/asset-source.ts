import fs from 'node:fs'

/** Matches the end of Vite's imports of a file as text or as a data URL. */
export const assetQuery = /\?(raw|url&inline)$/

/** Returns the module that Vite makes of `id`, which is a path with an `assetQuery`. */
export function assetSource(id: string): string {
  const bytes = fs.readFileSync(id.replace(assetQuery, ''))
  const text = id.endsWith('?raw') ? bytes.toString() : `data:;base64,${bytes.toString('base64')}`
  return `export default ${JSON.stringify(text)}`
}
