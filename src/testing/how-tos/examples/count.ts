import { NODES } from '../../../api/resources'
import type { Command } from '../../../cli/kubectl/call'

export const count: Command = {
  name: 'count',
  short: 'Print the number of nodes',
  *run(call) {
    const nodes = yield* call.client.list(NODES, undefined)
    yield* call.print(`${nodes.length}\n`)
  },
}
