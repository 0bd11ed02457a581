// `kubectl create` and its subcommands. Mirrors `CreateOptions.RunCreate` in k8s.io/kubectl.

import { withLastApplied } from '../../../../api/apply/last-applied'
import type { Task } from '../../../../sim/task'
import type { Call } from '../../call'
import type { Command } from '../../command'
import { Failure } from '../../failure'
import { interfaceOf } from '../../interface/interface'
import { objectsInManifest } from '../../manifest'
import { forEachTarget } from '../../outcomes'
import { ObjectPrinter } from '../../printers/print-objects'
import { manifestTargets } from '../../select'
import { readFileOrStdin, requiredFiles } from '../../writing/files'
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
export function* createFromFiles(call: Call): Task<void> {
  const { flags } = call
  if (call.args.length > 0) throw call.usageError(`Unexpected args: [${call.args.join(' ')}]`)
  const files = requiredFiles(call)
  if (flags.text('raw')) {
    yield* createRaw(call, flags.text('raw'), files)
    return
  }
  const writer = yield* createObjectWriter(call)
  const printer = new ObjectPrinter(call, { operation: 'created' })
  const targets = yield* manifestTargets(call, files)
  yield* forEachTarget(call, targets, function* (target) {
    const { resource, namespace, name, source } = target
    const manifest = withChangeCause(call, target.written!)
    const object = flags.is('save-config') ? withLastApplied(manifest) : manifest
    const create = () => writer.create(resource, objectLocation(namespace, name), object)
    const after =
      writer.dryRun === 'client' ? object : yield* withSourceInErrors(create(), 'creating', source)
    yield* printer.print(after)
    return { operation: 'created', after }
  })
  if (targets.length === 0) throw new Failure('no objects passed to create')
}

/**
 * Runs `kubectl create --raw`: POSTs the first object of a file, unmodified, to an arbitrary API
 * server path.
 */
function* createRaw(call: Call, path: string, files: readonly string[]): Task<void> {
  if (files.length !== 1) throw new Failure('--raw can only use a single local file or stdin')
  const [file = ''] = files
  const [manifest] = objectsInManifest(yield* readFileOrStdin(call, file), file)
  const response = yield* call.client.request({ method: 'POST', path, body: manifest?.object })
  yield* call.print(JSON.stringify(response))
}
