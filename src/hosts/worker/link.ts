import type { Connection, ConnectionFrame } from '#engine/client/connection'
import type { ApiRequest, ApiResponse } from '#engine/client/request'
import type { AbortSignalLike, Transport, WatchSink } from '#engine/client/transport'
import type { Caption } from '#engine/lab/explanations/caption'
import type { LinkMessage } from '#engine/lab/inspections/inspection'
import type { LabChannel } from '#engine/lab/lab'
import type { RecordedRun } from '#engine/lab/runs/run'
import type { LabState } from '#engine/lab/state'
import { reportOutage } from '#page-loader/outage'
import { applyCaptionChange } from './caption-changes'
import { forwardCalls, type LabCall } from './lab-calls'
import type { FromEngine, ToEngine } from './protocol'
import { applyStateChange } from './state-changes'

/**
 * Receives the error of a failed engine. If the simulation itself crashed, `run` reproduces the
 * crash.
 */
export type OnFailure = (message: string, run?: RecordedRun) => void

/** A message channel to an engine: a worker's port, or a WebSocket to a page. */
export interface EnginePort {
  post(message: ToEngine): void
  close(): void
}

export const failureResponse = (message: string): ApiResponse => ({
  status: 0,
  body: { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', message, code: 0 },
})

const cancelled = 'the request was cancelled'

export function transportOver(link: EngineLink): Transport {
  return {
    send: <T>(request: ApiRequest, signal?: AbortSignalLike) => link.send<T>(request, signal),
    watch: <T>(request: ApiRequest, sink: WatchSink<T>) => link.watch(request, sink as WatchSink),
    connect: (request, onFrame) => link.connect(request, onFrame),
  }
}

export function labOver(link: EngineLink): LabChannel {
  return {
    ...forwardCalls((call) => link.call(call)),
    subscribe: (listener) => link.subscribe(listener),
    subscribeMessages: (listener) => link.subscribeMessages(listener),
    subscribeCaptions: (listener) => link.subscribeCaptions(listener),
  }
}

interface PendingCall {
  resolve(value: unknown): void
  fail(reason: string): void
}

/** The client side of the engine protocol. Matches responses and watch events to requests by id. */
export class EngineLink {
  readonly #port: EnginePort
  readonly #pendingCalls = new Map<number, PendingCall>()
  readonly #watches = new Map<number, WatchSink>()
  readonly #connections = new Map<number, (frame: ConnectionFrame) => void>()
  readonly #stateListeners = new Set<(state: LabState) => void>()
  readonly #messageListeners = new Set<(messages: readonly LinkMessage[]) => void>()
  readonly #captionListeners = new Set<(captions: readonly Caption[]) => void>()
  readonly #failureListeners = new Set<OnFailure>()
  #lastState: LabState | undefined
  #captions: readonly Caption[] | undefined
  #failure: string | undefined
  #failedRun: RecordedRun | undefined
  #lastId = 0

  constructor(port: EnginePort) {
    this.#port = port
  }

  post(message: ToEngine): void {
    this.#port.post(message)
  }

  /** Sends a call and resolves to its result. Rejects if the engine has failed or was closed. */
  call(call: LabCall): Promise<unknown> {
    if (this.#failure) return Promise.reject(new Error(this.#failure))
    return new Promise((resolve, reject) => {
      const id = ++this.#lastId
      this.#pendingCalls.set(id, { resolve, fail: (reason) => reject(new Error(reason)) })
      this.post({ type: 'call', id, ...call })
    })
  }

  send<T>(request: ApiRequest, signal?: AbortSignalLike): Promise<ApiResponse<T>> {
    return new Promise((resolve) => {
      const id = ++this.#lastId
      const respond = (response: unknown) => {
        this.#pendingCalls.delete(id)
        resolve(response as ApiResponse<T>)
      }
      if (this.#failure || signal?.aborted) {
        respond(failureResponse(this.#failure ?? cancelled))
        return
      }
      this.#pendingCalls.set(id, {
        resolve: respond,
        fail: (reason) => respond(failureResponse(reason)),
      })
      signal?.addEventListener('abort', () => respond(failureResponse(cancelled)))
      this.post({ type: 'send', id, request })
    })
  }

  watch(request: ApiRequest, sink: WatchSink): { close(): void } {
    const id = ++this.#lastId
    if (this.#failure) {
      sink.onClose(failureResponse(this.#failure))
      return { close: () => {} }
    }
    this.#watches.set(id, sink)
    this.post({ type: 'watch', id, request })
    return {
      close: () => {
        if (this.#watches.delete(id)) this.post({ type: 'unwatch', id })
      },
    }
  }

  connect(request: ApiRequest, onFrame: (frame: ConnectionFrame) => void): Connection {
    const id = ++this.#lastId
    if (this.#failure) onFrame({ type: 'done', response: failureResponse(this.#failure) })
    else {
      this.#connections.set(id, onFrame)
      this.post({ type: 'connect', id, request })
    }
    return {
      send: (said) => {
        if (!this.#connections.has(id)) return
        if (said.type === 'hangUp') this.#connections.delete(id)
        this.post({ type: 'say', id, said })
      },
    }
  }

  subscribe(listener: (state: LabState) => void): () => void {
    this.#stateListeners.add(listener)
    if (this.#lastState) listener(this.#lastState)
    return () => this.#stateListeners.delete(listener)
  }

  subscribeMessages(listener: (messages: readonly LinkMessage[]) => void): () => void {
    this.#messageListeners.add(listener)
    return () => this.#messageListeners.delete(listener)
  }

  subscribeCaptions(listener: (captions: readonly Caption[]) => void): () => void {
    this.#captionListeners.add(listener)
    if (this.#captions) listener(this.#captions)
    return () => this.#captionListeners.delete(listener)
  }

  onFailure(listener: OnFailure): void {
    this.#failureListeners.add(listener)
    if (this.#failure) listener(this.#failure, this.#failedRun)
  }

  close(reason: string): void {
    this.#port.close()
    reportOutage(this, undefined)
    this.#failure ??= reason
    const watches = [...this.#watches.values()]
    this.#watches.clear()
    for (const sink of watches) sink.onClose(failureResponse(this.#failure))
    const connections = [...this.#connections.values()]
    this.#connections.clear()
    for (const onFrame of connections)
      onFrame({ type: 'done', response: failureResponse(this.#failure) })
    for (const call of this.#pendingCalls.values()) call.fail(this.#failure)
    this.#pendingCalls.clear()
  }

  fail(message: string, run?: RecordedRun): void {
    if (this.#failure) return
    this.#failure = message
    this.#failedRun = run
    this.close(message)
    for (const listener of this.#failureListeners) listener(message, run)
  }

  receive(message: FromEngine): void {
    switch (message.type) {
      case 'answer':
        this.#pendingCalls.get(message.id)?.resolve(message.response)
        break
      case 'result':
        this.#pendingCalls.get(message.id)?.resolve(message.value)
        this.#pendingCalls.delete(message.id)
        break
      case 'events':
        for (const { id, events } of message.batches) {
          for (const event of events) this.#watches.get(id)?.onEvent(event)
        }
        break
      case 'opened':
        this.#watches.get(message.id)?.onOpen?.()
        break
      case 'text':
        this.#watches.get(message.id)?.onText?.(message.text)
        break
      case 'closed': {
        const sink = this.#watches.get(message.id)
        this.#watches.delete(message.id)
        sink?.onClose(message.end)
        break
      }
      case 'heard': {
        const onFrame = this.#connections.get(message.id)
        if (message.frame.type === 'done') this.#connections.delete(message.id)
        onFrame?.(message.frame)
        break
      }
      case 'changed':
        this.#lastState = applyStateChange(this.#lastState, message.change)
        for (const listener of this.#stateListeners) listener(this.#lastState)
        break
      case 'messages':
        for (const listener of this.#messageListeners) listener(message.messages)
        break
      case 'captions':
        this.#captions = applyCaptionChange(this.#captions ?? [], message.change)
        for (const listener of this.#captionListeners) listener(this.#captions)
        break
      case 'outage':
        reportOutage(this, message.outage)
        break
      case 'failed':
        this.fail(message.message, message.run)
        break
    }
  }
}
