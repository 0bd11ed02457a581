import type { LabChannel } from '../../lab/lab'
import type { LabState } from '../../lab/state'
import type { EngineClient } from './client'
import { watchAfter } from './startup-queue'

export interface BootingClient extends EngineClient {
  /** Resolves when the boot has ended, or the engine has failed or closed. */
  readonly booted: Promise<void>
  /** Opens a watch once the boot has ended. */
  watchWhenBooted(open: () => { close(): void }): { close(): void }
}

/**
 * Hides a new cluster's boot. Until its end, subscribers get `endState`, and reads wait. Inputs go
 * straight to the engine, which queues them, and each calls `onEarlyInput`.
 */
export function hideBoot(
  engine: EngineClient,
  endState: LabState,
  onEarlyInput: () => void,
): BootingClient {
  const { lab, transport } = engine
  let isBooting = true
  const finish = () => {
    isBooting = false
  }
  // The engine queues commands until it accepts writes.
  const booted = lab.command([]).then(finish, finish)
  const read = <T>(call: () => Promise<T>) => (isBooting ? booted.then(call) : call())
  const watch = (open: () => { close(): void }) => watchAfter(isBooting ? booted : undefined, open)
  const input = <T>(result: T) => {
    if (isBooting) onEarlyInput()
    return result
  }
  const labOverrides: Partial<LabChannel> = {
    state: () => read(() => lab.state()),
    run: (from) => read(() => lab.run(from)),
    trace: (from, limit) => read(() => lab.trace(from, limit)),
    objects: (kinds) => read(() => lab.objects(kinds)),
    inspect: (request) => read(() => lab.inspect(request)),
    command: (commands) => (commands.length > 0 ? input(lab.command(commands)) : lab.command([])),
    subscribe(listener) {
      if (isBooting) listener(endState)
      return watch(() => ({ close: lab.subscribe(listener) })).close
    },
    subscribeCaptions: (listener) =>
      watch(() => ({ close: lab.subscribeCaptions(listener) })).close,
  }
  return {
    ...engine,
    booted,
    watchWhenBooted: watch,
    lab: { ...lab, ...labOverrides },
    transport: {
      send: (request, signal) =>
        request.method === 'GET'
          ? read(() => transport.send(request, signal))
          : input(transport.send(request, signal)),
      watch: (request, sink) => watch(() => transport.watch(request, sink)),
      connect: (request, onFrame) => input(transport.connect(request, onFrame)),
    },
  }
}
