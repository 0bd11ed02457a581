import type { Connection, ConnectionInput } from '../../client/connection'
import type { WatchHandle } from '../../client/transport'

/** A connection that is opened later: what is said until then is passed on. */
export function connectAfter(moment: Promise<unknown>, open: () => Connection): Connection {
  const said: ConnectionInput[] = []
  let connection: Connection | undefined
  moment.then(() => {
    connection = open()
    for (const input of said) connection.send(input)
  })
  return { send: (input) => (connection ? connection.send(input) : void said.push(input)) }
}

/** A watch that begins later, unless it is closed before. */
export function watchAfter(moment: Promise<void>, follow: () => WatchHandle): WatchHandle {
  let handle: WatchHandle | undefined
  let isClosed = false
  moment.then(() => {
    if (!isClosed) handle = follow()
  })
  return {
    close: () => {
      isClosed = true
      handle?.close()
    },
  }
}
