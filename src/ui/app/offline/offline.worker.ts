// The service worker that caches the page for offline use. `src/tools/offline.ts` builds it.

export {}

declare const self: ServiceWorkerGlobalScope
/** Replaced at build time with this version's HTML and the relative URLs of all its other files. */
declare const BUILT: { readonly page: string; readonly files: readonly string[] }

/** If the network does not respond within this time, the cached copy is served. */
const PATIENCE_MS = 4000

const { page, files } = BUILT
const root = new URL('./', self.location.href)
const addressOf = (file: string) => new URL(file, root).href
const own = new Set(['', ...files].map(addressOf))
/** The URL prefix of files that have a content hash in their name, and so never change. */
const lasting = addressOf('assets/')

/** Caches belong to the origin, so each copy of the site includes its path in the cache name. */
const cacheName = root.pathname === '/' ? 'kubarium' : `kubarium ${root.pathname}`
const copy = () => caches.open(cacheName)

/**
 * Caches all files of this version. The HTML goes last, so that a cached page always has its
 * assets.
 */
async function keep(): Promise<void> {
  const cache = await copy()
  const kept = new Set((await cache.keys()).map(({ url }) => url))
  const isMissing = (url: string) => !url.startsWith(lasting) || !kept.has(url)
  await cache.addAll(files.map(addressOf).filter(isMissing))
  const headers = { 'content-type': 'text/html; charset=utf-8' }
  await cache.put(root, new Response(page, { headers }))
}

/**
 * Deletes the files of other versions. Runs on activation, when no older page is open, and is
 * skipped while a newer version is installing or waiting.
 */
async function forgetOthers(): Promise<void> {
  if (self.registration.installing || self.registration.waiting) return
  const cache = await copy()
  for (const request of await cache.keys()) if (!own.has(request.url)) await cache.delete(request)
}

async function find(url: string): Promise<Response | undefined> {
  return (await copy()).match(url, { ignoreVary: true })
}

/**
 * Fetches from the network, and falls back to the cache on a network error, a timeout or a 5xx
 * response.
 */
function newest(request: Request, url: string): Promise<Response> {
  return new Promise((resolve, reject) => {
    const takeCopy = async (reason?: unknown) => {
      const found = await find(url)
      if (found) resolve(found)
      else if (reason) reject(reason)
    }
    const timer = setTimeout(takeCopy, PATIENCE_MS)
    fetch(request, { cache: 'no-cache' })
      .then(async (response) => (response.status >= 500 && (await find(url))) || response)
      .then(resolve, takeCopy)
      .finally(() => clearTimeout(timer))
  })
}

self.addEventListener('install', (event) => event.waitUntil(keep()))
self.addEventListener('activate', (event) => event.waitUntil(forgetOthers()))
/** A page that loaded without this service worker sends a message so that the worker claims it. */
self.addEventListener('message', () => self.clients.claim())
self.addEventListener('fetch', (event) => {
  const { request } = event
  const url = request.url.replace(/[?#].*$/, '').replace(/\/index\.html$/, '/')
  if (request.method !== 'GET') return
  if (url.startsWith(lasting)) {
    event.respondWith(find(url).then((found) => found ?? fetch(request)))
  } else if (own.has(url)) event.respondWith(newest(request, url))
})
