// A class opens a lesson's link from `kubarium class` at once, over one shared network link. One
// real page shows which files a student needs, and HTTP clients then request them for all students.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import { Agent, get, type IncomingMessage } from 'node:http'
import os from 'node:os'
import path from 'node:path'
import { createInterface } from 'node:readline'
import { finished } from 'node:stream/promises'
import type { Browser } from '@playwright/test'
import { type Measurement, sized } from '../bench/measurement'
import { type SharedLink, startSharedLink } from './shared-link'

const STUDENT_COUNT = sized(30, 2)
const BITS_PER_SECOND = 50_000_000
const CONNECTIONS_PER_BROWSER = 6
/** What Chromium accepts over plain HTTP from another computer. */
const headers = { accept: '*/*', 'accept-encoding': 'gzip, deflate' }
const playableStep =
  'body:has([data-testid="api"][data-state="answering"]) [data-testid="lesson"][data-step="1"]:not([data-phase="opening"])'

/** Starts the command that was built beside `dist`, and calls `use` with a link to it. */
async function withClass<T>(dist: string, use: (link: SharedLink) => Promise<T>): Promise<T> {
  // The user's own class keeps its code and secret.
  const cache = fs.mkdtempSync(path.join(os.tmpdir(), 'kubarium-bench-'))
  const script = path.resolve(dist, '../bin/kubarium.mjs')
  const command = spawn(process.execPath, [script, 'class', '--host=127.0.0.1', '--port=0'], {
    env: { ...process.env, XDG_CACHE_HOME: cache },
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  try {
    for await (const line of createInterface(command.stdout)) {
      const port = /^Teacher: http:\/\/[\d.]+:(\d+)/.exec(line)?.[1]
      if (!port) continue
      const link = await startSharedLink(Number(port), BITS_PER_SECOND)
      return await use(link).finally(link.close)
    }
    throw new Error(`${script} exited without serving a class.`)
  } finally {
    command.kill()
    fs.rmSync(cache, { recursive: true })
  }
}

/** Returns the paths that a first visit requests until the lesson's first step can be played. */
async function recordVisit(browser: Browser, link: SharedLink): Promise<readonly string[]> {
  // A page from the teacher's laptop has no service worker, because it lacks HTTPS.
  const viewport = { width: 1366, height: 657 }
  const page = await browser.newPage({ viewport, serviceWorkers: 'block' })
  await page.goto(`${link.origin}/#lesson=cluster`, { waitUntil: 'commit' })
  await page.waitForFunction((one) => document.querySelector(one) !== null, playableStep, {
    timeout: 120_000,
  })
  const paths = [...link.paths]
  await page.close()
  return paths
}

async function replayVisit(origin: string, [html, ...rest]: readonly string[]): Promise<void> {
  const agent = new Agent({ keepAlive: true, maxSockets: CONNECTIONS_PER_BROWSER })
  const open = (file: string | undefined): Promise<IncomingMessage[]> => {
    const request = get(`${origin}${file}`, { agent, headers })
    // Like a browser, use another connection if the server has closed an idle one.
    return once(request, 'response').catch((error) =>
      request.socket?.bytesRead ? open(file) : Promise.reject(error),
    )
  }
  const download = async (file: string | undefined) => {
    const response = (await open(file))[0]!
    if (response.statusCode !== 200) throw new Error(`${file}: ${response.statusCode}`)
    await finished(response.resume())
  }
  await download(html)
  await Promise.all(rest.map(download))
  agent.destroy()
}

export async function classLink(context: {
  readonly browser: Browser
  readonly dist: string
}): Promise<Measurement[]> {
  const paths = await withClass(context.dist, (link) => recordVisit(context.browser, link))
  // A second process has compressed nothing yet, as at the start of a class.
  return withClass(context.dist, async (link) => {
    const start = performance.now()
    await Promise.all(Array.from({ length: STUDENT_COUNT }, () => replayVisit(link.origin, paths)))
    const kilobytes = link.sentBytes() / STUDENT_COUNT / 1000
    return [
      { name: 'class-link-last-student', value: Math.round(performance.now() - start), unit: 'ms' },
      { name: 'class-link-bytes-each', value: Math.round(kilobytes), unit: 'kB' },
      { name: 'class-link-requests-each', value: paths.length, unit: 'requests' },
    ]
  })
}
