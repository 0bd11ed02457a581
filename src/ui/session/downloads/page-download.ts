// The page's downloader: asks for consent, fetches, and falls back to a file from the user.

import { type CloneRequest, parseCloneUrl } from '#engine/lab/host/clone'
import { type DownloadResult, fetchLimitOf, tooLarge } from '#engine/lab/host/download'
import { fromByteArray } from '#engine/std/bytes'
import { cloneFromGitHub } from '#hosts/worker/download/clone'
import { zipUrl } from '#hosts/worker/download/github'
import { downloadOwnFile } from '#hosts/worker/download/own-files'
import { type DownloadRoute, routeDownload } from '#hosts/worker/download/route'
import { anySignal } from '../../base/any-signal'
import type { Session } from '../owners/session'
import { perPage } from '../owners/stores'
import { workshopStore } from '../teaching/open-workshop'
import { allowedSites, allowSite } from './allowed-sites'
import { announcedMirrors, browserFetch } from './browser-fetch'
import { consentStateOf } from './consent-state'
import { gitHubGet, repositoryRoutes } from './github-fetch'
import {
  ask,
  type ConsentQuestion,
  downloadPromptsStore,
  type FileQuestion,
  type PromptAnswer,
} from './prompts'

export interface PageDownload {
  readonly url: string
  readonly signal: AbortSignal
  /** True if the user entered the URL in a dialog. */
  readonly isEntered?: boolean
  /** True if the URL is from an `#open=` or `#workshop=` link. */
  readonly isLinked?: boolean
  readonly isWorkshop?: boolean | undefined
  /** Replaces the limit for a file that the run stores. */
  readonly bytesMax?: number
}

/**
 * How long the page asks nothing after the user has canceled a prompt. Otherwise a loop of downloads
 * would keep a dialog open, and the user couldn't press Ctrl+C.
 */
const QUIET_MS = 10_000

/** The allowed sites of a page that has no storage, such as an embedded one. */
const unsavedSites = perPage(() => new Set<string>())

export async function downloadInPage(
  session: Session,
  request: PageDownload,
): Promise<DownloadResult> {
  const { workshop } = workshopStore(session.page.run).getState()
  const own =
    workshop &&
    !request.isEntered &&
    !request.isLinked &&
    (await downloadOwnFile(workshop, request.url))
  if (own) return own
  const download = { ...request, signal: anySignal([request.signal, session.ended]) }
  const route = routeDownload(download.url, announcedMirrors())
  if ('reason' in route) return route
  const site = new URL(download.url).host
  const clone = parseCloneUrl(download.url)
  if (!(await obtainConsent(session, download, clone ? repositoryRoutes(clone.name) : [route]))) {
    return { reason: 'denied', message: `The download from ${site} wasn't allowed.` }
  }
  if (clone) return cloneInPage(session, download, clone)
  const result = await browserFetch(route, download.signal, { bytesMax: download.bytesMax })
  if (!('reason' in result) || result.reason === 'size') return result
  const question = { kind: 'file', url: download.url, reason: result.message } as const
  const file = await askUnlessQuiet(session, download, question)
  return typeof file === 'boolean'
    ? result
    : readSuppliedFile(file, download.bytesMax ?? fetchLimitOf(download.url))
}

async function cloneInPage(
  session: Session,
  download: PageDownload,
  clone: CloneRequest,
): Promise<DownloadResult> {
  const result = await cloneFromGitHub(clone, gitHubGet(download.signal))
  if (!('reason' in result) || result.reason === 'size') return result
  const url = zipUrl(clone.name, clone.ref)
  const zip = await askUnlessQuiet(session, download, { kind: 'file', url, reason: result.message })
  if (typeof zip === 'boolean') return result
  const { cloneFromZip } = await import('./clone-from-zip')
  return cloneFromZip(zip)
}

/** Asks once for the download's site, and names the hosts of all `routes`. */
export async function obtainConsent(
  session: Session,
  download: PageDownload,
  routes: readonly DownloadRoute[],
): Promise<boolean> {
  const { page } = session
  const { url, isEntered = false, isLinked = false, isWorkshop } = download
  const { hasTyped, confirmedSites } = consentStateOf(session)
  const site = new URL(url).host
  const isUserInitiated = isEntered || (hasTyped && !isLinked)
  const isRemembered = allowedSites().includes(site) || unsavedSites(page).has(site)
  if (isRemembered && (isUserInitiated || confirmedSites.has(site))) return true
  const hosts = routes.flatMap((route) => (route.isMirrored ? [] : route.url.host))
  const server = hosts.length > 1 ? `${site} (${hosts.join(', ')})` : hosts[0]
  const question = {
    kind: 'consent',
    url,
    site,
    server,
    isUserInitiated,
    isLinked,
    isWorkshop,
  } as const
  if (!(await askUnlessQuiet(session, download, question))) return false
  confirmedSites.add(site)
  if (!allowSite(site)) unsavedSites(page).add(site)
  for (const other of downloadPromptsStore(page).getState().prompts) {
    if (other.kind === 'consent' && other.site === site) other.answer(true)
  }
  return true
}

async function askUnlessQuiet(
  session: Session,
  { signal, isEntered, isLinked }: PageDownload,
  question: ConsentQuestion | FileQuestion,
): Promise<PromptAnswer> {
  const state = consentStateOf(session)
  const { canceledAtMs = Number.NEGATIVE_INFINITY } = state
  if (!isEntered && !isLinked && performance.now() - canceledAtMs < QUIET_MS) return false
  const answer = await ask(session.page, question, signal)
  if (answer === false && !signal.aborted) state.canceledAtMs = performance.now()
  return answer
}

async function readSuppliedFile(
  file: Exclude<PromptAnswer, boolean>,
  bytesMax: number,
): Promise<DownloadResult> {
  if (file.size > bytesMax) return tooLarge(bytesMax)
  try {
    const body = fromByteArray(new Uint8Array(await file.arrayBuffer()))
    return { status: 200, contentType: '', body }
  } catch {
    return { reason: 'network', message: "The browser couldn't read the file." }
  }
}
