import { fetchSiteFile } from './site-files'

/** A static import in a built script. `src/tools/plugins/engine-scripts.ts` relies on the same form. */
const staticImport = /(?:from|import)\s?"(\.\/[^"]+-[\w-]{8}\.js)"/g

/** Downloads a worker's script and its static imports into the HTTP cache. Never rejects. */
export async function downloadWorker(url: string): Promise<void> {
  const urls = new Set([new URL(url, location.href).href])
  for (const script of urls) {
    for (const [, file = ''] of (await fetchSiteFile(script)).matchAll(staticImport)) {
      urls.add(new URL(file, script).href)
    }
  }
}

/**
 * Starts a module worker once its scripts have arrived, however long the network is down. Get `url`
 * with `import url from './NAME.worker?worker&url'`.
 */
export async function startWorker(url: string, name: string): Promise<Worker> {
  if (import.meta.env.PROD) await downloadWorker(url)
  return new Worker(url, { type: 'module', name })
}
