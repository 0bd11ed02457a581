import { spawn } from 'node:child_process'
import fs from 'node:fs'
import { createServer } from 'node:net'
import os from 'node:os'
import path from 'node:path'
import type { BrowserKind } from './browsers'

const DRIVER_WITHIN_MS = 30_000

export interface OpenBrowser {
  /** Rejects when the browser fails to start, or exits. */
  readonly ended: Promise<never>
  close(): void
}

/** Opens a URL in a browser with a fresh profile. */
export async function openBrowser(
  kind: BrowserKind,
  program: string,
  url: string,
): Promise<OpenBrowser> {
  const profile = fs.mkdtempSync(path.join(os.tmpdir(), 'kubarium-browser-'))
  const port = await freePort()
  const [command = '', ...words] = kind.command(program, { url, profile, port })
  // Start the browser in its own process group, so that all of its processes can be killed
  // together.
  const child = spawn(command, words, { stdio: 'ignore', detached: true })
  const end = () => {
    try {
      process.kill(-(child.pid ?? Number.NaN))
    } catch {
      // The browser has already exited.
    }
  }
  process.on('exit', end)
  const ended = new Promise<never>((_, reject) => {
    child.on('error', reject)
    child.on('exit', () => {
      process.off('exit', end)
      fs.rmSync(profile, { recursive: true, force: true, maxRetries: 5, retryDelay: 100 })
      reject(new Error('the browser exited'))
    })
    if (kind.isDriven) tellDriver(`http://127.0.0.1:${port}`, url).catch(reject)
  })
  ended.catch(() => {})
  return { ended, close: end }
}

/** Waits for the WebDriver server to listen, then opens the URL through it. */
async function tellDriver(driver: string, url: string): Promise<void> {
  const ask = async (path: string, body: object) => {
    const answer = await fetch(`${driver}${path}`, { method: 'POST', body: JSON.stringify(body) })
    const { value } = (await answer.json()) as { value: { sessionId: string; message?: string } }
    if (!answer.ok) throw new Error(value.message)
    return value
  }
  const deadline = performance.now() + DRIVER_WITHIN_MS
  while (!(await fetch(`${driver}/status`).catch(() => undefined))) {
    if (performance.now() > deadline) throw new Error('timed out waiting for the WebDriver server')
    await new Promise((resolve) => setTimeout(resolve, 100))
  }
  const { sessionId } = await ask('/session', { capabilities: {} })
  await ask(`/session/${sessionId}/url`, { url })
}

function freePort(): Promise<number> {
  const server = createServer()
  return new Promise((resolve, reject) => {
    server.on('error', reject)
    server.listen(0, '127.0.0.1', () => {
      const address = server.address()
      const port = typeof address === 'object' && address ? address.port : 0
      server.close(() => resolve(port))
    })
  })
}
