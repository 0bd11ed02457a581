import type { Transport } from '../../client/transport'
import type { LabChannel } from '../../lab/lab'
import type { Past } from '../../lab/run'
import type { ClusterSpec } from '../../lab/spec'
import { lastingEngine, ownEngine } from './engine-port'
import { EngineLink, labOver, type OnFailure, transportOver } from './link'
import type { FromEngine } from './protocol'

/** The page's end of an engine worker. */
export interface EngineClient {
  readonly transport: Transport
  readonly lab: LabChannel
  /** The worker threw or could not load: nothing more will come from it. */
  onFailure(listener: OnFailure): void
  close(): void
}

export interface EngineOptions {
  /** Of virtual time, once the cluster has booted; 1 unless given. */
  readonly speed?: number | 'max'
  /** Where the cluster has been already: it goes on from there. */
  readonly past?: Past | undefined
  /** By which the page finds the same engine when it is loaded again; none: it ends with the page. */
  readonly name?: string | undefined
}

/** Starts a cluster in a worker of its own. It boots at once. */
export function startEngine(spec: ClusterSpec, options: EngineOptions = {}): EngineClient {
  const { name, past, speed = 1 } = options
  const start = { type: 'start', spec, speed, past } as const
  const ears = {
    hear: (message: FromEngine) => link.receive(message),
    fail: (reason: string) => link.fail(reason),
  }
  const port = name === undefined ? ownEngine(start, ears) : lastingEngine(name, start, ears)
  const link = new EngineLink(port)
  return {
    transport: transportOver(link),
    lab: labOver(link),
    onFailure: (listener) => link.onFailure(listener),
    close: () => link.close('the cluster was closed'),
  }
}
