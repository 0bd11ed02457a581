// The build wraps every `import()` of the page and its workers in `loadModule`
// (`src/tools/plugins/lazy-imports.ts`). Chromium never requests a module again after one failure, so all of
// its files are first downloaded into the HTTP cache.
import { reportOutage } from './outage'
import { fetchSiteFile, pauseAfter } from './site-files'

/** The messages of Chromium, Firefox, WebKit and Vite for a module or a style that didn't arrive. */
const downloadError = /dynamically imported module|Importing a module script failed|preload CSS/

/** The started downloads, by URL. */
const downloads = new Map<string, Promise<unknown>>()

/**
 * Imports a module, and waits for as long as its files can't be downloaded. `files` are the scripts
 * and styles that it needs, relative to `baseUrl`. Rejects only if the module's code throws.
 */
export async function loadModule<T>(
  files: readonly string[],
  importModule: () => Promise<T>,
  baseUrl: string,
): Promise<T> {
  const urls = files.map((file) => new URL(file, baseUrl).href)
  await Promise.all(urls.filter((url) => !isInDocument(url)).map(downloadOnce))
  try {
    for (let attempt = 0; ; attempt++) {
      try {
        return await importModule()
      } catch (error) {
        if (!downloadError.test(String(error))) throw error
      }
      // The network failed between the download and the import, and the host forbids caching.
      if (attempt > 0) reportOutage(importModule, 'gone')
      await pauseAfter(attempt)
      await Promise.all(urls.map(fetchSiteFile))
      for (const link of linksTo(urls, 'link[rel="stylesheet"]')) link.replaceWith(link.cloneNode())
    }
  } finally {
    reportOutage(importModule, undefined)
  }
}

function downloadOnce(url: string): Promise<unknown> {
  const download = downloads.get(url) ?? fetchSiteFile(url).then(() => {})
  downloads.set(url, download)
  return download
}

/** Whether the HTML has requested the file. `src/tools/plugins/page-guard.js` handles those failures. */
const isInDocument = (url: string): boolean =>
  !downloads.has(url) && linksTo([url], 'script, link:not([rel="prefetch"])').length > 0

interface Link {
  readonly href?: string
  readonly src?: string
  cloneNode(): Link
  replaceWith(link: Link): void
}

/** Empty in a worker, which has no document. */
function linksTo(urls: readonly string[], selector: string): readonly Link[] {
  const { document } = globalThis as { document?: { querySelectorAll(s: string): Iterable<Link> } }
  const links = [...(document?.querySelectorAll(selector) ?? [])]
  return links.filter(({ href, src }) => urls.includes(href ?? src ?? ''))
}
