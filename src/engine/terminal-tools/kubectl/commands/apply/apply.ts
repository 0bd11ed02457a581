// `kubectl apply`. Mirrors `ApplyOptions.Run` and `applyOneObject` in k8s.io/kubectl.

import type { KubeObject } from '../../../../api/object'
import type { Task } from '../../../../sim/task'
import { CliFailure } from '../../../cobra/failure'
import type { Call, Command } from '../../call'
import { parseCascadeFlag } from '../../deleting'
import { listOf } from '../../editing'
import { interfaceOf } from '../../interface/interface'
import { forEachTarget } from '../../outcomes'
import { ObjectPrinter } from '../../printers/print-objects'
import { manifestTargets, type Target } from '../../select'
import { requiredFiles } from '../../writing/files'
import { withChangeCause } from '../../writing/record'
import { createObjectWriter, type ObjectWriter } from '../../writing/writing'
import { applyClientSide, type ClientApplyResult } from './client-side'
import { editLastApplied, setLastApplied, viewLastApplied } from './last-applied'
import { prune } from './prune'
import { applyServerSide } from './server-side'

export const apply: Command = {
  ...interfaceOf('apply'),
  commands: [editLastApplied, setLastApplied, viewLastApplied],
  *run(call) {
    const { flags } = call
    if (call.args.length > 0) throw call.usageError(`Unexpected args: [${call.args.join(' ')}]`)
    const files = requiredFiles(call)
    const defaultWriter = yield* createObjectWriter(call)
    const isServerSide = flags.is('server-side')
    const writer =
      isServerSide && !flags.has('field-manager')
        ? defaultWriter.withFieldManager('kubectl')
        : defaultWriter
    validateFlags(call, writer)
    const propagationPolicy = yield* parseCascadeFlag(call)
    const targets = yield* manifestTargets(call, files)
    if (targets.length === 0) throw new CliFailure('no objects passed to apply')
    const output = flags.text('output')
    const printsObjects = output !== '' && output !== 'name'
    const printer = new ObjectPrinter(call, { operation: 'configured' })
    const results: KubeObject[] = []
    yield* forEachTarget(call, targets, function* (target) {
      const { object, operation, before } = yield* applyOne(call, writer, target)
      if (object.metadata.deletionTimestamp) {
        yield* call.printError(
          `Warning: Detected changes to resource ${object.metadata.name} which is currently being deleted.`,
        )
      }
      results.push(object)
      if (!printsObjects) yield* printer.print(object, operation)
      return { operation, after: object, ...(before ? { before } : {}) }
    })
    // After any error, kubectl skips its post-processor, which prints the objects and prunes.
    if (call.deferredFailures.length > 0) return
    const [first] = results
    if (printsObjects && first) yield* printer.print(results.length > 1 ? listOf(results) : first)
    if (flags.is('prune')) yield* prune(call, writer, { targets, results, propagationPolicy })
  },
}

/** Applies one object from a manifest, client-side or server-side depending on `--server-side`. */
export function* applyOne(
  call: Call,
  writer: ObjectWriter,
  target: Target,
): Task<ClientApplyResult> {
  const manifest = withChangeCause(call, target.written!)
  const { generateName } = manifest.metadata ?? {}
  if (!target.name && generateName) {
    throw new CliFailure(`from ${generateName}: cannot use generate name with apply`)
  }
  const recordedTarget = { ...target, written: manifest }
  return yield* call.flags.is('server-side')
    ? applyServerSide(call, writer, recordedTarget)
    : applyClientSide(call, writer, recordedTarget)
}

/** Rejects incompatible `apply` flags, checking them in the same order as upstream kubectl. */
function validateFlags({ flags }: Call, { dryRun }: ObjectWriter): void {
  const is = (name: string) => flags.is(name)
  const rules: readonly (readonly [boolean, string])[] = [
    [
      is('force-conflicts') && !is('server-side'),
      '--force-conflicts only works with --server-side',
    ],
    [
      dryRun === 'client' && is('server-side'),
      "--dry-run=client doesn't work with --server-side (did you mean --dry-run=server instead?)",
    ],
    [is('server-side') && is('force'), '--force cannot be used with --server-side'],
    [dryRun === 'server' && is('force'), '--dry-run=server cannot be used with --force'],
    [
      is('all') && flags.text('selector') !== '',
      'cannot set --all and --selector at the same time',
    ],
    [is('prune') && is('force'), '--force cannot be used with --prune'],
    [
      is('prune') && !is('all') && !flags.text('selector'),
      'all resources selected for prune without explicitly passing --all. To prune all resources, pass the --all flag. If you did not mean to prune all resources, specify a label selector',
    ],
    [
      is('prune') && is('server-side'),
      "--prune is in alpha and doesn't currently work on objects created by server-side apply",
    ],
  ]
  const found = rules.find(([isViolated]) => isViolated)
  if (found) throw new CliFailure(found[1])
}
