import type { ConnectionFrame, Listing, PodStream } from '../../client/connection'
import type { ApiRequest } from '../../client/request'
import type { Process, Terminal } from '../../userland/shell/process'
import { keyboardOf } from '../../userland/shell/programs/text/terminal-streams'
import type { Environment, ServerHandle } from '../kubectl/environment'

export type ObserverFrame = Extract<ConnectionFrame, { readonly type: 'listing' | 'streams' }>

/** The observers of the terminals that the page has opened. */
export const terminalObservers = new WeakMap<Terminal, TerminalObserver>()

const streamPath = /^\/api\/v1\/namespaces\/([^/]+)\/pods\/([^/]+)\/(exec|attach|log)$/

/** Sends the page what the kubectl commands of one terminal touch. It doesn't affect the run. */
export class TerminalObserver {
  readonly #send: (frame: ObserverFrame) => void
  readonly #streams = new Set<PodStream>()

  constructor(send: (frame: ObserverFrame) => void) {
    this.#send = send
  }

  /** Returns the fields that replace those of kubectl's environment. */
  hooksFor(process: Process, { dial }: Environment): Pick<Environment, 'dial' | 'onListing'> {
    const onListing = (listing: Listing) => this.#send({ type: 'listing', listing })
    return {
      dial: (address) => this.#observe(process, dial(address)),
      onListing: keyboardOf(process) && onListing,
    }
  }

  #observe(process: Process, server: ServerHandle): ServerHandle {
    return {
      ...server,
      watch: (request, sink) => {
        const setOpen = this.#follow(process, request)
        return server.watch(request, {
          ...sink,
          onOpen: () => {
            setOpen(true)
            sink.onOpen?.()
          },
          onClose: (end) => {
            setOpen(false)
            sink.onClose(end)
          },
        })
      },
      connect: (request, onFrame) => {
        const setOpen = this.#follow(process, request)
        return server.connect(request, (frame) => {
          if (frame.type === 'open' || frame.type === 'done') setOpen(frame.type === 'open')
          onFrame(frame)
        })
      },
    }
  }

  /** Returns the function that reports a request's state. It does nothing unless that is a pod's stream. */
  #follow({ computer, pid }: Process, { path }: ApiRequest): (isOpen: boolean) => void {
    const [, namespace, name, subresource] = streamPath.exec(path) ?? []
    const exited = computer.processes.find(pid)?.exited
    if (!subresource || !exited) return () => {}
    const stream = { pod: `${namespace}/${name}`, command: subresource.replace('log', 'logs') }
    const setOpen = (isOpen: boolean) => {
      if (isOpen && !exited.done) this.#streams.add(stream)
      else if (!this.#streams.delete(stream)) return
      this.#send({ type: 'streams', streams: [...this.#streams] })
    }
    exited.onDone(() => setOpen(false))
    return setOpen
  }
}
