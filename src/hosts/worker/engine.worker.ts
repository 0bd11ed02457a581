/// <reference lib="webworker" />

import descriptionsAddress from 'virtual:kubernetes-descriptions'
import { setDescriptionsDownload } from '#engine/api/schema/descriptions'
import { currentOutage, subscribeToOutage } from '#page-loader/outage'
import { fetchSiteFile } from '#page-loader/site-files'
import { type Downloader, interrupted } from './download/downloader'
import { Engine } from './engine'
import { PageConnection } from './page-connection'
import type { FromEngine, ToEngine } from './protocol'
import { Standby } from './standby'

/**
 * The worker's global scope. A dedicated worker is itself the port to its page, and a shared worker
 * gets a port for each page.
 */
declare const self: DedicatedWorkerGlobalScope | SharedWorkerGlobalScope
type Port = Pick<MessagePort, 'postMessage' | 'onmessage'>
type Post = (message: FromEngine) => void

setDescriptionsDownload(async () => JSON.parse(await fetchSiteFile(descriptionsAddress)))

/** The engine that this worker runs. Undefined before the first page, and after a failure. */
let standby: Standby | undefined
let page: PageConnection | undefined
let postToPage: Post = () => {}

subscribeToOutage((outage) => postToPage({ type: 'outage', outage }))

const download: Downloader = (url, signal) =>
  page?.downloads.download(url, signal) ?? Promise.resolve(interrupted)

/** Attaches a page to the engine that it left before a reload, or else to a new one. */
function attachPage(start: Extract<ToEngine, { readonly type: 'start' }>, post: Post): void {
  const { spec, speed, past } = start
  detachPage()
  postToPage = post
  if (past && standby?.canResume(past)) standby.resume()
  else {
    standby?.engine.close()
    const engine = new Engine({
      spec,
      speed,
      past,
      download,
      onFailure,
      catchesProgramErrors: true,
    })
    standby = new Standby(engine)
  }
  page = new PageConnection(standby.engine, post)
  if (currentOutage()) post({ type: 'outage', outage: currentOutage() })
}

/** Detaches the current page when its Web Lock becomes free, which happens when the page closes. */
function detachOnRelease(lock: string): void {
  const lockHolder = page
  navigator.locks.request(lock, () => {
    if (page === lockHolder) detachPage()
  })
}

/** Detaches the current page, if any, and suspends the engine. */
function detachPage(): void {
  if (!page) return
  page.close()
  page = undefined
  // The reloaded page needs a new worker, because this one can't load its code any more.
  if (currentOutage() === 'gone') end()
  else standby?.suspend()
}

async function onFailure(message: string): Promise<void> {
  const run = await standby?.engine.run()
  standby = undefined
  postToPage({ type: 'failed', message, ...(run ? { run } : {}) })
}

async function runTrial(
  { trial }: Extract<ToEngine, { type: 'trial' }>,
  post: Post,
): Promise<void> {
  const { replyTo } = await import('./trial-engine')
  post({ type: 'tried', reply: await replyTo(trial) })
}

function end(): void {
  standby?.engine.close()
  self.close()
}

function serve(port: Port): void {
  const post: Post = (message) => port.postMessage(message)
  port.onmessage = ({ data }: MessageEvent<ToEngine>) => {
    try {
      if (data.type === 'start') attachPage(data, post)
      else if (data.type === 'present') detachOnRelease(data.lock)
      else if (data.type === 'end') end()
      else if (data.type === 'trial') void runTrial(data, post)
      else if (data.type === 'downloaded') page?.downloads.finish(data.id, data.result)
      else if (page) page.receive(data)
      else throw new Error(`"${data.type}" came before "start"`)
    } catch (error) {
      post({ type: 'failed', message: error instanceof Error ? error.message : String(error) })
    }
  }
}

if ('onconnect' in self) {
  self.onconnect = ({ ports: [port] }) => port && serve(port)
  self.onerror = (event) => postToPage({ type: 'failed', message: String(event) })
} else serve(self as unknown as Port)
