import { spawn } from 'node:child_process'
import fs from 'node:fs'
import { createServer } from 'node:net'
import os from 'node:os'
import path from 'node:path'
import type { BrowserKind } from './browsers'

const DRIVER_TIMEOUT_MS = 30_000

export interface RunningBrowser {
  /** Rejects when the browser fails to start, or exits. */
  readonly exited: Promise<never>
  close(): void
}

/** Opens a URL in a browser with a fresh profile. */
export async function openBrowser(
  kind: BrowserKind,
  executable: string,
  url: string,
): Promise<RunningBrowser> {
  const profile = fs.mkdtempSync(path.join(os.tmpdir(), 'kubarium-browser-'))
  const port = await freePort()
  const [command = '', ...args] = kind.command(executable, { url, profile, port })
  // Start the browser in its own process group, so that all of its processes can be killed
  // together.
  const child = spawn(command, args, { stdio: 'ignore', detached: true })
  const kill = () => {
    try {
      process.kill(-(child.pid ?? Number.NaN))
    } catch {
      // The browser has already exited.
    }
  }
  process.on('exit', kill)
  const exited = new Promise<never>((_, reject) => {
    child.on('error', reject)
    child.on('exit', () => {
      process.off('exit', kill)
      fs.rmSync(profile, { recursive: true, force: true, maxRetries: 5, retryDelay: 100 })
      reject(new Error('the browser exited'))
    })
    if (kind.usesWebDriver) navigateWithWebDriver(`http://127.0.0.1:${port}`, url).catch(reject)
  })
  exited.catch(() => {})
  return { exited, close: kill }
}

/** Waits for the WebDriver server to listen, then opens the URL through it. */
async function navigateWithWebDriver(driver: string, url: string): Promise<void> {
  const post = async (path: string, body: object) => {
    const response = await fetch(`${driver}${path}`, { method: 'POST', body: JSON.stringify(body) })
    const { value } = (await response.json()) as { value: { sessionId: string; message?: string } }
    if (!response.ok) throw new Error(value.message)
    return value
  }
  const deadline = performance.now() + DRIVER_TIMEOUT_MS
  while (!(await fetch(`${driver}/status`).catch(() => undefined))) {
    if (performance.now() > deadline) throw new Error('timed out waiting for the WebDriver server')
    await new Promise((resolve) => setTimeout(resolve, 100))
  }
  const { sessionId } = await post('/session', { capabilities: {} })
  await post(`/session/${sessionId}/url`, { url })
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
