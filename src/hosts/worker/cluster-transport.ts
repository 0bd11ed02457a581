import type { Connection, ConnectionFrame } from '#engine/client/connection'
import { needsRun } from '#engine/client/needs-run'
import type { ApiRequest, ApiResponse } from '#engine/client/request'
import type { Transport, WatchHandle, WatchSink } from '#engine/client/transport'
import { isReadOnly } from '#engine/cluster/read-only'
import { kubectlModule } from '#engine/terminal-tools/workstation/shell-modules'
import type { Driver } from './driver'
import type { Speed } from './pacer'
import { stoppedResponse } from './stopped-response'

/**
 * The cluster's Kubernetes API, as the host calls it. Read-only requests run in the read-only loop, and any
 * other request is a journaled input of the run.
 */
export class ClusterTransport implements Transport {
  readonly #driver: Driver

  constructor(driver: Driver) {
    this.#driver = driver
  }

  async send<T>(request: ApiRequest): Promise<ApiResponse<T>> {
    const response = await this.#sendOnce<T>(request)
    return needsRun(response) ? this.#sendOnce({ ...request, isInput: true }) : response
  }

  #sendOnce<T>(request: ApiRequest): Promise<ApiResponse<T>> {
    const driver = this.#driver
    const { cluster, pendingRequests } = driver
    const isRead = isReadOnly(request)
    return new Promise((resolve) => {
      const fail = () => resolve(stoppedResponse)
      const send = () => {
        pendingRequests.add(fail)
        const sender = isRead ? cluster.outside : cluster
        sender.send<T>(request).onDone((response) => {
          pendingRequests.delete(fail)
          resolve(response)
        })
        return true
      }
      if (!isRead) driver.admit(() => driver.enter({ request }, send) ?? fail())
      else if (!driver.read(send)) fail()
    })
  }

  watch<T>(request: ApiRequest, sink: WatchSink<T>): WatchHandle {
    const driver = this.#driver
    const timed = withWallTimeout(request, driver.speed)
    const handle = driver.read(() => driver.cluster.outside.watch(timed, sink as WatchSink))
    if (!handle) sink.onClose(stoppedResponse)
    return { close: () => driver.read(() => handle?.close()) }
  }

  connect(request: ApiRequest, onFrame: (frame: ConnectionFrame) => void): Connection {
    const driver = this.#driver
    let connection: Connection | undefined
    // `admit` holds this input, and those after it, until the module is there.
    driver.cluster.sim.modules.import(kubectlModule)
    driver.admit(() => {
      connection = driver.connections.open(request, onFrame)
    })
    return { send: (input) => driver.admit(() => connection?.send(input)) }
  }
}

/** A typical rate of a small cluster at `max`. */
const typicalMaxSpeed = 1_000

/**
 * Converts a watch's `timeoutSeconds` to virtual time. A client outside the simulation means wall
 * time, so a fast clock must not end its watch early.
 */
function withWallTimeout(request: ApiRequest, speed: Speed): ApiRequest {
  const timeout = Number(request.query?.timeoutSeconds)
  const factor = speed === 'max' ? typicalMaxSpeed : speed
  if (!Number.isInteger(timeout) || factor <= 1) return request
  return {
    ...request,
    query: { ...request.query, timeoutSeconds: `${Math.ceil(timeout * factor)}` },
  }
}
