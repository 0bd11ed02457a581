import fs from 'node:fs'
import { createServer, type RequestListener, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import path from 'node:path'
import { text } from 'node:stream/consumers'
import { bundle } from '../bundle'
import type { ReplayResult, ReplayTask } from './task'

/**
 * An HTTP server on a free loopback port, which a browser long-polls for tasks and posts its
 * results to.
 */
export interface BrowserRelay {
  readonly url: string
  play(task: ReplayTask): Promise<ReplayResult>
  close(): void
}

const html =
  '<!doctype html><title>Journals</title><script type="module" src="/assets/journals.js"></script>'

/** Bundles `page.ts`, so that it starts the built worker at `workerUrl`. */
async function bundlePage(workerUrl: string): Promise<string> {
  const worker = path.join(import.meta.dirname, '../../hosts/worker/engine.worker?worker&url')
  const { code } = await bundle({
    input: path.join(import.meta.dirname, 'page.ts'),
    platform: 'browser',
    files: new Map([[worker, `export default ${JSON.stringify(workerUrl)}`]]),
  })
  return code
}

type Files = { readonly [url: string]: readonly [type: string, content: string] }

/** The built scripts by URL: the engine's worker, and the others, some of which it imports. */
function readBuiltScripts(dist: string): Files {
  const assets = path.join(dist, 'assets')
  const names = fs.readdirSync(assets).filter((name) => name.endsWith('.js'))
  return Object.fromEntries(
    names.map((name) => [
      `/assets/${name}`,
      ['text/javascript', fs.readFileSync(path.join(assets, name), 'utf8')],
    ]),
  )
}

export async function openRelay(dist: string): Promise<BrowserRelay> {
  const scripts = readBuiltScripts(dist)
  const workerUrl = Object.keys(scripts).find((url) => url.includes('/engine.worker-')) ?? ''
  const files: Files = {
    '/': ['text/html', html],
    '/assets/journals.js': ['text/javascript', await bundlePage(workerUrl)],
    ...scripts,
  }
  const waiting: {
    task?: ReplayTask
    browser?: ServerResponse
    done?(result: ReplayResult): void
  } = {}
  const dispatch = () => {
    const { task, browser } = waiting
    if (!task || !browser) return
    waiting.task = undefined
    waiting.browser = undefined
    browser.end(JSON.stringify(task))
  }
  const routes: { readonly [url: string]: RequestListener } = {
    '/task': (_, response) => {
      waiting.browser = response
      dispatch()
    },
    '/answer': async (request, response) => {
      const result = JSON.parse(await text(request)) as ReplayResult
      response.end()
      waiting.done?.(result)
    },
  }
  const server = createServer((request, response) => {
    const url = request.url ?? ''
    const [type, content] = files[url] ?? []
    if (type) response.setHeader('content-type', type).end(content)
    else if (routes[url]) routes[url](request, response)
    else response.writeHead(404).end()
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    play: (task) =>
      new Promise((resolve) => {
        Object.assign(waiting, { task, done: resolve })
        dispatch()
      }),
    close() {
      server.close()
      server.closeAllConnections()
    },
  }
}
