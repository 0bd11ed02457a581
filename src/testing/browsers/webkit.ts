// Drives WebKitGTK's MiniBrowser through WebDriver, on a virtual display. It has Safari's engine.
import { startBrowserProcess } from './browser-process'
import { type BrowserDriver, clickActions, keyActions, viewport } from './driver'

/**
 * Without a GPU, the GTK port's compositor thread sometimes crashes. Safari has another compositor.
 * `WEBKIT_DISABLE_COMPOSITING_MODE` would also remove the backing store, which the browser may still use.
 */
const args = ['--automation', '--features=-AcceleratedCompositing,-ForceCompositingMode']
const capabilities = { alwaysMatch: { 'webkitgtk:browserOptions': { args } } }

/** `executable` is `WebKitWebDriver`. */
export async function openWebKit(executable: string): Promise<BrowserDriver> {
  const display = ['xvfb-run', '--auto-servernum', '--server-args=-screen 0 1440x1000x24']
  const { port, stop } = await startBrowserProcess((_home, driverPort) => [
    ...display,
    executable,
    `--port=${driverPort}`,
  ])
  let url = `http://127.0.0.1:${port}/session`
  /** Sends a GET if there is no body. */
  const send = async <T>(path: string, body?: object): Promise<T> => {
    const response = await fetch(url + path, body && { method: 'POST', body: JSON.stringify(body) })
    const { value } = (await response.json()) as { value: T }
    if (!response.ok) throw new Error(`${path}: ${JSON.stringify(value)}`)
    return value
  }
  url += `/${(await send<{ sessionId: string }>('', { capabilities })).sessionId}`
  const evaluate = (expression: string) =>
    send<string>('/execute/sync', { script: `return ${expression}`, args: [] })
  const toolbarHeight = Number(await evaluate('String(outerHeight - innerHeight)'))
  await send('/window/rect', { width: viewport.width, height: viewport.height + toolbarHeight })
  return {
    goto: (address) => send('/url', { url: address }),
    reload: () => send('/refresh', {}),
    evaluate,
    click: (x, y) => send('/actions', { actions: clickActions(x, y) }),
    press: (chords) => send('/actions', { actions: keyActions(chords) }),
    screenshot: async () => Buffer.from(await send<string>('/screenshot'), 'base64'),
    close: stop,
  }
}
