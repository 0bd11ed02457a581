// Registers the service worker and detects new versions of the page.
import { isServedByAttach } from '../../base/modes/attach-mode'
import { packagedLesson } from '../../base/modes/scorm-mode'
import { loadScheduleOf } from '../../session/engine/load-schedule'
import type { Page } from '../../session/owners/page'
import { pageStore } from '../../session/owners/stores'
import { presenterStore } from '../../session/view/presenter-mode'
import { noticeStore, notify } from '../../session/view/ui-state'

const HOUR_MS = 3_600_000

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
  const register = () => navigator.serviceWorker.register('./offline.js')
  loadScheduleOf(page)
    .add('offline', register)
    .then((registration) =>
      Promise.all([followInstallation(page, registration), watchForUpdates(page, registration)]),
    )
    // If registration fails, the page only loses offline support.
    .catch(() => {})
}

/** Reports when the first version is stored. If that fails, the next visit continues it. */
async function followInstallation(
  page: Page,
  registration: ServiceWorkerRegistration,
): Promise<void> {
  const isFirst = !registration.active
  const publish = (state: 'absent' | 'storing' | 'ready') => offlineStore(page).setState({ state })
  publish(isFirst ? 'storing' : 'ready')
  await paceInstallation(page, registration)
  registration.addEventListener('updatefound', () => void paceInstallation(page, registration))
  if (!isFirst) return
  if (!registration.active && !registration.waiting) return publish('absent')
  publish('ready')
  if (!presenterStore(page).getState().on && !noticeStore(page).getState().notice)
    notify(page, 'Kubarium is ready for offline use.')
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
  const watchInstalling = () =>
    registration.installing?.addEventListener('statechange', publishIfWaiting)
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
