// Drives a stock Firefox through WebDriver BiDi. Playwright needs a patched build.
import { once } from 'node:events'
import fs from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { WebSocket } from 'ws'
import { startBrowserProcess } from './browser-process'
import { type BrowserDriver, clickActions, keyActions, viewport } from './driver'

/** Firefox turns its updates and telemetry off under BiDi. Without DNS it can reach only loopback. */
const settings = {
  'browser.aboutwelcome.enabled': false,
  'browser.startup.homepage_override.mstone': 'ignore',
  'datareporting.policy.dataSubmissionEnabled': false,
  'network.captive-portal-service.enabled': false,
  'network.connectivity-service.enabled': false,
  'network.dns.disabled': true,
}

/** The fields that we read of any command's result. */
interface Result {
  readonly contexts: readonly { readonly context: string }[]
  readonly result?: { readonly value: string }
  readonly exceptionDetails?: { readonly text: string }
  readonly data: string
}

export async function openFirefox(executable: string): Promise<BrowserDriver> {
  const { port, stop } = await startBrowserProcess((home, bidiPort) => {
    const lines = Object.entries(settings).map(
      ([name, value]) => `user_pref(${JSON.stringify(name)}, ${JSON.stringify(value)});\n`,
    )
    fs.writeFileSync(path.join(home, 'user.js'), lines.join(''))
    const options = ['--headless', '--no-remote', '--remote-debugging-port', `${bidiPort}`]
    return [executable, ...options, '--profile', home]
  })
  const socket = await openSocket(`ws://127.0.0.1:${port}/session`)
  let lastId = 0
  // No events are subscribed to, so the next message is the response.
  const send = async (method: string, params: object): Promise<Result> => {
    socket.send(JSON.stringify({ id: ++lastId, method, params }))
    const response = JSON.parse(String(await once(socket, 'message').then(([data]) => data)))
    if (response.type === 'error') throw new Error(`${method}: ${response.message}`)
    return response.result
  }
  await send('session.new', { capabilities: {} })
  const context = (await send('browsingContext.getTree', {})).contexts[0]?.context
  const inTab = async (method: string, params: object) =>
    void (await send(method, { context, ...params }))
  await inTab('browsingContext.setViewport', { viewport })
  return {
    goto: (url) => inTab('browsingContext.navigate', { url, wait: 'complete' }),
    reload: () => inTab('browsingContext.reload', { wait: 'complete' }),
    async evaluate(expression) {
      const params = { expression, target: { context }, awaitPromise: true }
      const { result, exceptionDetails } = await send('script.evaluate', params)
      if (!result) throw new Error(exceptionDetails?.text)
      return result.value
    },
    click: (x, y) => inTab('input.performActions', { actions: clickActions(x, y) }),
    press: (chords) => inTab('input.performActions', { actions: keyActions(chords) }),
    screenshot: async () =>
      Buffer.from((await send('browsingContext.captureScreenshot', { context })).data, 'base64'),
    close() {
      socket.terminate()
      return stop()
    },
  }
}

/** Firefox listens a moment before it serves the path of BiDi. */
async function openSocket(url: string, attemptsLeft = 300): Promise<WebSocket> {
  const socket = new WebSocket(url)
  try {
    await once(socket, 'open')
    return socket
  } catch (error) {
    if (attemptsLeft === 0) throw error
    await sleep(100)
    return openSocket(url, attemptsLeft - 1)
  }
}
