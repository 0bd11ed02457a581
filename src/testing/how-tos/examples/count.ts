import { NODES } from '#engine/api/resources'
import type { Command } from '#engine/terminal-tools/kubectl/call'

export const count: Command = {
  name: 'count',
  short: 'Print the number of nodes',
  *run(call) {
    const nodes = yield* call.client.list(NODES, undefined)
    yield* call.print(`${nodes.length}\n`)
  },
}
