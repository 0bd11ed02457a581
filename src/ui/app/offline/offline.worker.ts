// The service worker that caches the page for offline use. `src/tools/offline.ts` builds it.

export {}

declare const self: ServiceWorkerGlobalScope
/** The build defines it as this version's HTML and the relative URLs of all its other files. */
declare const BUILT: {
  readonly pages: { readonly [url: string]: string }
  readonly files: readonly string[]
}

/** If the network does not respond within this time, the cached copy is served. */
const NETWORK_TIMEOUT_MS = 4000

const { pages, files } = BUILT
const root = new URL('./', self.location.href)
const urlOf = (file: string) => new URL(file, root).href
const versionUrls = new Set([...Object.keys(pages), ...files].map(urlOf))
/** The URL prefix of files that have a content hash in their name, and so never change. */
const immutablePrefix = urlOf('assets/')

/** Caches belong to the origin, so each copy of the site includes its path in the cache name. */
const cacheName = root.pathname === '/' ? 'kubarium' : `kubarium ${root.pathname}`
const openCache = () => caches.open(cacheName)

/**
 * Caches all files of this version. The HTML goes last, so that a cached page always has its
 * assets.
 */
async function precache(): Promise<void> {
  const cache = await openCache()
  const cachedUrls = new Set((await cache.keys()).map(({ url }) => url))
  const isMissing = (url: string) => !url.startsWith(immutablePrefix) || !cachedUrls.has(url)
  await cache.addAll(files.map(urlOf).filter(isMissing))
  const headers = { 'content-type': 'text/html; charset=utf-8' }
  for (const [file, html] of Object.entries(pages))
    await cache.put(urlOf(file), new Response(html, { headers }))
}

/**
 * Deletes the files of other versions. Runs on activation, when no older page is open, and is
 * skipped while a newer version is installing or waiting.
 */
async function deleteStaleFiles(): Promise<void> {
  if (self.registration.installing || self.registration.waiting) return
  const cache = await openCache()
  for (const request of await cache.keys())
    if (!versionUrls.has(request.url)) await cache.delete(request)
}

async function findCached(url: string): Promise<Response | undefined> {
  return (await openCache()).match(url, { ignoreVary: true })
}

/**
 * Fetches from the network, and falls back to the cache on a network error, a timeout or a 5xx
 * response.
 */
function networkFirst(request: Request, url: string): Promise<Response> {
  return new Promise((resolve, reject) => {
    const fallBackToCache = async (reason?: unknown) => {
      const found = await findCached(url)
      if (found) resolve(found)
      else if (reason) reject(reason)
    }
    const timer = setTimeout(fallBackToCache, NETWORK_TIMEOUT_MS)
    fetch(request, { cache: 'no-cache' })
      .then(async (response) => (response.status >= 500 && (await findCached(url))) || response)
      .then(resolve, fallBackToCache)
      .finally(() => clearTimeout(timer))
  })
}

self.addEventListener('install', (event) => event.waitUntil(precache()))
self.addEventListener('activate', (event) => event.waitUntil(deleteStaleFiles()))
/** A page that loaded without this service worker sends a message so that the worker claims it. */
self.addEventListener('message', () => self.clients.claim())
self.addEventListener('fetch', (event) => {
  const { request } = event
  const url = request.url.replace(/[?#].*$/, '').replace(/\/index\.html$/, '/')
  if (request.method !== 'GET') return
  if (url.startsWith(immutablePrefix)) {
    event.respondWith(findCached(url).then((found) => found ?? fetch(request)))
  } else if (versionUrls.has(url)) event.respondWith(networkFirst(request, url))
})
