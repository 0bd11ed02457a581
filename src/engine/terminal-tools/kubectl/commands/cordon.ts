// `kubectl cordon` and `uncordon`. Mirrors `DrainCmdOptions.RunCordonOrUncordon` in k8s.io/kubectl.
import type { Node } from '../../../api/generated/core-v1'
import { NODES } from '../../../api/resources'
import type { Task } from '../../../sim/task'
import type { Call, Command } from '../call'
import { ServerFailure } from '../failure'
import { interfaceOf } from '../interface/interface'
import { ObjectPrinter } from '../printers/print-objects'
import { createObjectWriter, type ObjectWriter } from '../writing/writing'

export const cordon: Command = {
  ...interfaceOf('cordon'),
  *run(call) {
    const writer = yield* createObjectWriter(call)
    yield* setSchedulable(call, writer, yield* selectNodes(call), false)
  },
}

export const uncordon: Command = {
  ...interfaceOf('uncordon'),
  *run(call) {
    const writer = yield* createObjectWriter(call)
    yield* setSchedulable(call, writer, yield* selectNodes(call), true)
  },
}

/** Fetches the nodes that the arguments name, or that match `--selector`. */
export function* selectNodes(call: Call): Task<readonly Node[]> {
  const { flags, args, command } = call
  const selector = flags.text('selector')
  if (args.length === 0 && !flags.has('selector')) {
    throw call.usageError(`USAGE: ${command.name} NODE [flags]`)
  }
  if (args.length > 0 && selector) {
    throw call.usageError('error: cannot specify both a node name and a --selector option')
  }
  if (args.length === 0) {
    return yield* call.client.list<Node>(NODES, undefined, { labelSelector: selector })
  }
  const nodes: Node[] = []
  for (const arg of args) {
    const name = arg.replace(/^(nodes?|no)\//, '')
    nodes.push(yield* call.client.get<Node>(NODES, { name }))
  }
  return nodes
}

/**
 * Cordons or uncordons the nodes. Prints a line for each, including nodes that are already in the
 * requested state.
 */
export function* setSchedulable(
  call: Call,
  writer: ObjectWriter,
  nodes: readonly Node[],
  isSchedulable: boolean,
): Task<void> {
  const verb = isSchedulable ? 'uncordon' : 'cordon'
  const printer = new ObjectPrinter(call, { operation: `${verb}ed` })
  for (const node of nodes) {
    if (Boolean(node.spec?.unschedulable) !== isSchedulable) {
      yield* printer.print(node, `already ${verb}ed`)
      continue
    }
    const { name } = node.metadata
    const body = { spec: { unschedulable: isSchedulable ? null : true } }
    try {
      if (writer.dryRun !== 'client')
        yield* writer.patch(NODES, { name }, { type: 'strategic', body })
      yield* printer.print(node)
    } catch (error) {
      if (!(error instanceof ServerFailure)) throw error
      yield* call.printError(`error: unable to ${verb} node "${name}": ${error.status.message}`)
    }
  }
}
