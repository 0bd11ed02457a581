// Registers the service worker and detects new versions of the page.
import { isServedByAttach } from '../../base/modes/attach-mode'
import { packagedLesson } from '../../base/modes/scorm-mode'
import { loadScheduleOf } from '../../session/engine/load-schedule'
import type { Page } from '../../session/owners/page'
import { pageStore } from '../../session/owners/stores'

const HOUR_MS = 3_600_000
const FIRST_RETRY_MS = 2000

/** Whether the browser has cached a complete version other than the running one. */
export const newVersionStore = pageStore<{ readonly isReady: boolean }>(() => ({ isReady: false }))

/** `absent` if this page has no service worker, as over plain HTTP, or its installation has failed. */
export const offlineStore = pageStore<{ readonly state: 'absent' | 'storing' | 'ready' }>(() => ({
  state: 'absent',
}))

let isRegistered = false

/**
 * Registers the service worker that caches the page for offline use, and starts checking for new
 * versions.
 */
export function registerServiceWorker(page: Page): void {
  if (isRegistered || !import.meta.env.PROD || !('serviceWorker' in navigator)) return
  // The cached HTML lacks the mark of `kubarium attach`, and must never stand in for that page.
  if (isServedByAttach()) return
  // A learning platform controls who may load a package's files.
  if (packagedLesson()) return
  isRegistered = true
  install(page)
    .then((registration) => watchForUpdates(page, registration))
    // If registration fails, the page only loses offline support.
    .catch(() => {})
}

const register = (page: Page): Promise<ServiceWorkerRegistration> =>
  loadScheduleOf(page).add('offline', () => navigator.serviceWorker.register('./offline.js'))

/**
 * Resolves once a version is stored. An installation fails if a download does, or if the user's pauses
 * are so rare that the browser ends the `install` event. The next attempt keeps the stored files.
 */
async function install(page: Page): Promise<ServiceWorkerRegistration> {
  const publish = (state: 'absent' | 'storing' | 'ready') => offlineStore(page).setState({ state })
  let registration = await register(page)
  const isStored = () => Boolean(registration.active ?? registration.waiting)
  for (let delayMs = FIRST_RETRY_MS; !isStored(); delayMs = Math.min(delayMs * 2, HOUR_MS)) {
    publish('storing')
    await paceInstallation(page, registration)
    if (isStored()) break
    publish('absent')
    await new Promise((resolve) => setTimeout(resolve, delayMs))
    registration = await register(page).catch(() => registration)
  }
  publish('ready')
  return registration
}

/** Lets the installing worker store a few files at each of its turns in the page's schedule. */
async function paceInstallation(
  page: Page,
  registration: ServiceWorkerRegistration,
): Promise<void> {
  const waitForTurn = () => loadScheduleOf(page).add('offline', async () => {})
  while (registration.installing)
    await navigator.locks.request(`offline ${registration.scope}`, waitForTurn)
}

/**
 * Resolves to the registration's active worker. Unlike `serviceWorker.ready`, this ignores another
 * copy of the site at a parent path.
 */
function whenActive(registration: ServiceWorkerRegistration): Promise<ServiceWorker> {
  return new Promise((resolve) => {
    const check = () => {
      const { active, installing, waiting } = registration
      if (active) resolve(active)
      else (installing ?? waiting)?.addEventListener('statechange', check, { once: true })
    }
    registration.addEventListener('updatefound', check)
    check()
  })
}

async function watchForUpdates(page: Page, registration: ServiceWorkerRegistration): Promise<void> {
  const active = await whenActive(registration)
  if (navigator.serviceWorker.controller !== active) active.postMessage('claim')
  const publishIfWaiting = async () =>
    registration.waiting &&
    newVersionStore(page).setState({ isReady: await isCachedVersionDifferent(registration.scope) })
  const watchInstalling = () => {
    registration.installing?.addEventListener('statechange', publishIfWaiting)
    void paceInstallation(page, registration)
  }
  registration.addEventListener('updatefound', watchInstalling)
  watchInstalling()
  publishIfWaiting()
  const checkForUpdate = () => document.hidden || registration.update().catch(() => {})
  document.addEventListener('visibilitychange', checkForUpdate)
  setInterval(checkForUpdate, HOUR_MS)
}

/**
 * Whether the cached HTML is another version than the running page. Versions are compared by the
 * entry scripts' names, whose hashes cover all their dependencies.
 */
async function isCachedVersionDifferent(pageUrl: string): Promise<boolean> {
  const scripts = [...document.querySelectorAll('script[src^="./assets/"]')]
  const cachedHtml = await (await caches.match(pageUrl))?.text()
  return scripts.some((script) => cachedHtml?.includes(`"${script.getAttribute('src')}"`) === false)
}
