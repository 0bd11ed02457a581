// Gives journeys access to the port between a page and its engine worker, so that the page itself
// needs no test hooks.
import type { BrowserContext } from '@playwright/test'
import type { ApiRequest, ApiResponse } from '#engine/client/request'
import type { LabCalls, LabMethod } from '#engine/lab/lab'
import type { ToEngine } from '#hosts/worker/protocol'

type Engine = Worker | MessagePort

declare global {
  interface Window {
    /** The number of clusters that the page has booted or replayed. */
    enginesStarted: number
    /** Resolves once the page has saved its run as it is now. */
    nextSave(): Promise<void>
    /** Calls the lab channel of the newest live engine. Rejects if the engine ends first. */
    callLab<Method extends LabMethod>(
      method: Method,
      ...args: Parameters<LabCalls[Method]>
    ): Promise<Awaited<ReturnType<LabCalls[Method]>>>
    /** Like `callLab`, for the Kubernetes API. */
    callApi(request: ApiRequest): Promise<ApiResponse>
  }
}

/** The init script of each page. */
function tapEngines(startSpeed: number): void {
  const engines = new Set<Engine>()
  window.enginesStarted = 0
  const end = (engine: Engine) => engines.delete(engine) && engine.dispatchEvent(new Event('ended'))
  for (const { prototype } of [Worker, MessagePort]) {
    const { postMessage } = prototype
    prototype.postMessage = function (this: Engine, message?: ToEngine, ...rest: unknown[]) {
      if (message?.type === 'start') engines.add(this)
      if (message?.type === 'start') window.enginesStarted += 1
      if (message?.type === 'end') end(this)
      const isNewCluster = message?.type === 'start' && !message.past
      const sent = isNewCluster ? { ...message, speed: startSpeed } : message
      Reflect.apply(postMessage, this, [sent, ...rest])
    }
  }
  const { terminate } = Worker.prototype
  Worker.prototype.terminate = function () {
    terminate.call(this)
    end(this)
  }

  const currentEngine = () => {
    const engine = [...engines].at(-1)
    if (!engine) throw new Error('the page has no engine')
    return engine
  }
  // Each save starts with a `run` request, and saves don't overlap. The first response may be
  // outdated already, the second is current, and the third shows that the second has been stored.
  window.nextSave = () =>
    new Promise((resolve) => {
      let responses = 0
      currentEngine().addEventListener('message', (event) => {
        if ((event as MessageEvent).data.value?.inputs) responses += 1
        if (responses === 3) resolve()
      })
    })
  // The page's own request ids never get this high, so it ignores these responses.
  let lastId = 1_000_000_000
  const callEngine = <Result>(request: object) =>
    new Promise<Result>((resolve, reject) => {
      const engine = currentEngine()
      lastId += 1
      const id = lastId
      const onMessage = (event: Event) => {
        const { data } = event as MessageEvent
        if (data.id !== id) return
        engine.removeEventListener('message', onMessage)
        resolve(data.type === 'answer' ? data.response : data.value)
      }
      engine.addEventListener('message', onMessage)
      engine.addEventListener('ended', () => reject(new Error('the engine has ended')))
      engine.postMessage({ ...request, id })
    })
  window.callLab = (method, ...args) => callEngine({ type: 'call', method, args })
  window.callApi = (request) => callEngine({ type: 'send', request })
}

const tapped = new WeakSet<BrowserContext>()

/**
 * Defines `callLab` and `callApi` in the context's future pages, and starts their new clusters at
 * `startSpeed`. A replayed run keeps its own speed. Only the first call for a context has an effect.
 */
export async function installEngineTap(context: BrowserContext, startSpeed: number): Promise<void> {
  if (tapped.has(context)) return
  tapped.add(context)
  await context.addInitScript(tapEngines, startSpeed)
}
