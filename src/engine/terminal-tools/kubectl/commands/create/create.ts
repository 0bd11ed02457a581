// `kubectl create` and its subcommands. Mirrors `CreateOptions.RunCreate` in k8s.io/kubectl.

import { withLastApplied } from '../../../../api/apply/last-applied'
import type { KubeObject } from '../../../../api/object'
import type { Task } from '../../../../sim/task'
import { CliFailure } from '../../../cobra/failure'
import type { Call, Command } from '../../call'
import { editHeading, editObjects } from '../../editing'
import { interfaceOf } from '../../interface/interface'
import { forEachTarget } from '../../outcomes'
import { ObjectPrinter } from '../../printers/print-objects'
import { manifestTargets, type Target } from '../../select'
import { requiredFiles } from '../../writing/files'
import { sendRaw } from '../../writing/raw'
import { withChangeCause } from '../../writing/record'
import { createObjectWriter, objectLocation, withSourceInErrors } from '../../writing/writing'
import { createClusterRoleBinding, createRoleBinding } from './bindings'
import { createConfigMap } from './configmap'
import { createDeployment } from './deployment'
import { createIngress } from './ingress'
import { createClusterRole, createRole } from './roles'
import { createSecret } from './secret'
import { createService } from './service'
import {
  createNamespace,
  createPodDisruptionBudget,
  createPriorityClass,
  createQuota,
  createServiceAccount,
} from './simple-kinds'
import { createToken } from './token'
import { createCronJob, createJob } from './workloads'

export const create: Command = {
  ...interfaceOf('create'),
  commands: [
    createClusterRole,
    createClusterRoleBinding,
    createConfigMap,
    createCronJob,
    createDeployment,
    createIngress,
    createJob,
    createNamespace,
    createPodDisruptionBudget,
    createPriorityClass,
    createQuota,
    createRole,
    createRoleBinding,
    createSecret,
    createService,
    createServiceAccount,
    createToken,
  ],
  run: createFromFiles,
}

/** Runs `kubectl create -f`: creates every object in the given manifests. */
export function* createFromFiles(call: Call): Task<number> {
  const { flags } = call
  if (call.args.length > 0) throw call.usageError(`Unexpected args: [${call.args.join(' ')}]`)
  const files = requiredFiles(call)
  if (flags.text('raw')) {
    yield* sendRaw(call, 'POST', files)
    return 0
  }
  const writer = yield* createObjectWriter(call)
  const printer = new ObjectPrinter(call, { operation: 'created' })
  const targets = yield* manifestTargets(call, files)
  function* save({ resource, namespace, name }: Target, written: KubeObject): Task<KubeObject> {
    const manifest = withChangeCause(call, written)
    const object = flags.is('save-config') ? withLastApplied(manifest) : manifest
    if (writer.dryRun === 'client') return object
    return yield* writer.create(resource, objectLocation(namespace, name), object)
  }
  if (targets.length > 0 && flags.is('edit')) {
    const objects = targets.map(({ written }) => written!)
    const options = { heading: editHeading, operation: 'created', isNew: true, save }
    return yield* editObjects(call, objects, options)
  }
  yield* forEachTarget(call, targets, function* (target) {
    const after = yield* withSourceInErrors(
      save(target, target.written!),
      'creating',
      target.source,
    )
    yield* printer.print(after)
    return { operation: 'created', after }
  })
  if (targets.length === 0) throw new CliFailure('no objects passed to create')
  return 0
}
