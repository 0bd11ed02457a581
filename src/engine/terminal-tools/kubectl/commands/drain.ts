// `kubectl drain`. Mirrors `DrainCmdOptions.RunDrain` in k8s.io/kubectl.
import type { Node, Pod } from '../../../api/generated/core-v1'
import { parseLabelSelector } from '../../../api/machinery/selectors'
import { PODS } from '../../../api/resources'
import type { Task } from '../../../sim/task'
import { CliFailure } from '../../cobra/failure'
import type { Call, Command } from '../call'
import { podsForDeletion } from '../drain-filters'
import { evictPods } from '../evicting'
import { JoinedFailure, UnprefixedFailure } from '../failure'
import { interfaceOf } from '../interface/interface'
import { ObjectPrinter } from '../printers/print-objects'
import { createObjectWriter, type ObjectWriter } from '../writing/writing'
import { selectNodes, setSchedulable } from './cordon'

export const drain: Command = {
  ...interfaceOf('drain'),
  *run(call) {
    const { flags } = call
    const selector = flags.text('pod-selector')
    if (selector && !parseLabelSelector(selector).ok) {
      throw new CliFailure('--pod-selector=<pod_selector> must be a valid label selector')
    }
    const nodes = yield* selectNodes(call)
    const writer = yield* createObjectWriter(call)
    yield* setSchedulable(call, writer, nodes, false)
    const printer = new ObjectPrinter(call, { operation: 'drained' })
    const failures: CliFailure[] = []
    const pendingNodes: string[] = []
    for (const node of nodes) {
      const { name } = node.metadata
      try {
        yield* drainNode(call, writer, node)
        yield* printer.print(node)
      } catch (error) {
        if (!(error instanceof CliFailure)) throw error
        yield* call.printError(
          `error: unable to drain node "${name}" due to error: ${error.message}, continuing command...`,
        )
        failures.push(error)
        pendingNodes.push(` ${name}`)
      }
    }
    if (pendingNodes.length > 0) {
      yield* call.printError(`There are pending nodes to be drained:\n${pendingNodes.join('\n')}`)
    }
    // kubectl's `checkErr` unwraps the failures of a single node, and prints one on each line.
    const [first] = failures
    const lines = failures.length === 1 && first instanceof JoinedFailure ? first.parts : failures
    if (lines.length > 0)
      throw new UnprefixedFailure(lines.map(({ message }) => message).join('\n'))
  },
}

function* drainNode(call: Call, writer: ObjectWriter, node: Node): Task<void> {
  const { name } = node.metadata
  const { pods, warnings } = yield* podsForDeletion(call, name)
  if (warnings) yield* call.printError(`Warning: ${warnings}`)
  if (writer.dryRun === 'client') {
    for (const { metadata } of pods) {
      yield* call.print(`evicting pod ${metadata.namespace}/${metadata.name} (dry run)\n`)
    }
    return
  }
  try {
    yield* evictPods(call, writer, pods)
  } catch (error) {
    if (!(error instanceof CliFailure)) throw error
    const podsOnNode = yield* call.client.list<Pod>(PODS, undefined, {
      fieldSelector: `spec.nodeName=${name}`,
    })
    const remaining = podsOnNode.filter((pod) =>
      pods.some(({ metadata }) => metadata.uid === pod.metadata.uid),
    )
    if (remaining.length > 0) {
      yield* call.printError(
        `There are pending pods in node "${name}" when an error occurred: ${error.message}\n${remaining.map(({ metadata }) => `pod/${metadata.name}`).join('\n')}`,
      )
    }
    throw error
  }
}
