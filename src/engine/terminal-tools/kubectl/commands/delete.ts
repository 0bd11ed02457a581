// `kubectl delete`. Mirrors `DeleteOptions.RunDelete` in k8s.io/kubectl.
import type { Task } from '../../../sim/task'
import { textOf } from '../../../std/bytes'
import { readAll } from '../../../userland/shell/streams'
import { CliFailure } from '../../cobra/failure'
import type { Call, Command } from '../call'
import { type DeletionOptions, deleteAll, parseDeletionFlags } from '../deleting'
import { interfaceOf } from '../interface/interface'
import { type Target, targetName, targetsOf } from '../select'
import { createObjectWriter } from '../writing/writing'

export const deleteCommand: Command = {
  ...interfaceOf('delete'),
  *run(call) {
    const { flags } = call
    const deletion = yield* parseDeletionFlags(call)
    const writer = yield* createObjectWriter(call)
    yield* validateFlags(call, deletion)
    const path = flags.text('raw')
    if (path) {
      yield* call.print(JSON.stringify(yield* call.client.request({ method: 'DELETE', path })))
      return
    }
    const targets = yield* targetsOf(call)
    if (flags.is('interactive') && targets.length > 0 && !(yield* confirmDeletion(call, targets))) {
      yield* call.print('deletion is cancelled\n')
      return
    }
    const count = yield* deleteAll(call, writer, targets, deletion)
    if (count === 0) yield* call.print('No resources found\n')
  },
}

function* validateFlags(call: Call, { gracePeriodSeconds, isForced }: DeletionOptions): Task<void> {
  const { flags } = call
  const output = flags.text('output')
  if (output && output !== 'name') {
    throw new CliFailure(`unexpected -o output mode: ${output}. We only support '-o name'`)
  }
  for (const selector of ['selector', 'field-selector']) {
    if (!flags.is('all') || !flags.text(selector)) continue
    throw new CliFailure("setting 'all' parameter but found a non empty selector. ")
  }
  if (isForced && gracePeriodSeconds > 0) {
    throw new CliFailure('--force and --grace-period greater than 0 cannot be specified together')
  }
  if (isForced) {
    yield* call.printError(
      'Warning: Immediate deletion does not wait for confirmation that the running resource has been terminated. The resource may continue to run on the cluster indefinitely.',
    )
  }
}

function* confirmDeletion(call: Call, targets: readonly Target[]): Task<boolean> {
  const names = targets.map((target) => `${targetName(target)}\n`).join('')
  yield* call.print(
    `You are about to delete the following ${targets.length} resource(s):\n${names}`,
  )
  yield* call.print('Do you want to continue? (y/N): ')
  const reply = call.env.terminal ? yield* call.env.input.read() : yield* readAll(call.env.input)
  return textOf(reply).split('\n')[0]?.trim().toLowerCase() === 'y'
}
