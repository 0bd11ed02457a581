// `kubectl run`. Mirrors `RunOptions.Run` in k8s.io/kubectl.

import { withLastApplied } from '../../../api/apply/last-applied'
import type { Pod } from '../../../api/generated/core-v1'
import { isImageReference } from '../../../api/images/image-reference'
import { isRelaxedEnvVarName } from '../../../api/machinery/names'
import type { KubeObject } from '../../../api/object'
import { PODS, SERVICES } from '../../../api/resources'
import type { Task } from '../../../sim/task'
import { sortKeys } from '../../../std/go-text'
import { CliFailure } from '../../cobra/failure'
import type { Call, Command } from '../call'
import { interfaceOf } from '../interface/interface'
import { ObjectPrinter } from '../printers/print-objects'
import { applyOverrides } from '../writing/override'
import { withChangeCause } from '../writing/record'
import { createObjectWriter, type ObjectWriter } from '../writing/writing'
import { requireFlags } from './create/subcommand'
import { runAttached } from './run-attached'

export const run: Command = {
  ...interfaceOf('run'),
  *run(call) {
    requireFlags(call, ['image'])
    validateFlags(call)
    const writer = yield* createObjectWriter(call)
    const shouldAttach = call.flags.is(call.flags.has('attach') ? 'attach' : 'stdin')
    validateAttachFlags(call, writer, shouldAttach)
    const printer = new ObjectPrinter(call, { operation: 'created', isBuilt: true })
    if (call.flags.is('expose')) {
      const service = yield* createObject(call, writer, serviceOf(call))
      yield* printer.print(service)
      if (call.flags.text('output') === 'yaml') yield* call.print('---\n')
    }
    const pod = yield* createObject(call, writer, applyOverrides(call, podOf(call)))
    if (shouldAttach) return yield* runAttached(call, writer, pod as Pod)
    yield* printer.print(pod)
    return 0
  },
}

function validateFlags(call: Call): void {
  const { flags, args } = call
  const image = flags.text('image')
  if (args.length === 0 || flags.dash === 0) throw call.usageError('NAME is required for run')
  if (!isImageReference(image)) {
    throw new CliFailure(`Invalid image name "${image}": invalid reference format`)
  }
  if (flags.is('tty') && !flags.is('stdin')) {
    throw call.usageError('-i/--stdin is required for containers with -t/--tty=true')
  }
  const port = flags.text('port')
  if (port && !/^[-+]?\d+$/.test(port)) {
    throw new CliFailure(`strconv.Atoi: parsing "${port}": invalid syntax`)
  }
  if (flags.is('expose') && !port) {
    throw call.usageError('--port must be set when exposing a service')
  }
}

function validateAttachFlags(call: Call, { dryRun }: ObjectWriter, shouldAttach: boolean): void {
  if (!shouldAttach && call.flags.is('rm')) {
    throw call.usageError('--rm should only be used for attached containers')
  }
  if (shouldAttach && dryRun !== 'none') {
    throw call.usageError(
      "--dry-run=[server|client] can't be used with attached containers options (--attach, --stdin, or --tty)",
    )
  }
}

/**
 * Creates the pod or Service and returns the server's copy. A client dry run sends no request, and
 * its result has a namespace only if the user set one explicitly.
 */
function* createObject(call: Call, writer: ObjectWriter, object: KubeObject): Task<KubeObject> {
  const recorded = withChangeCause(call, object)
  const { namespace, isNamespaceExplicit } = call.kubeContext
  if (writer.dryRun === 'client') {
    if (!isNamespaceExplicit) return recorded
    const { name, ...rest } = recorded.metadata
    return { ...recorded, metadata: { name, namespace, ...rest } }
  }
  const toCreate = call.flags.is('save-config') ? withLastApplied(recorded) : recorded
  return yield* writer.create(object.kind === 'Pod' ? PODS : SERVICES, { namespace }, toCreate)
}

function podOf(call: Call): KubeObject {
  const { flags, args } = call
  const [name = '', ...containerArgs] = args
  const annotations = Object.fromEntries(flags.list('annotations').map(parseAnnotation))
  const port = flags.text('port')
  const policy = flags.text('image-pull-policy')
  const hasStdin = flags.is('stdin')
  const env = flags.list('env').map(parseEnvVar)
  const container = {
    name,
    image: flags.text('image'),
    ...(containerArgs.length > 0
      ? { [flags.is('command') ? 'command' : 'args']: containerArgs }
      : {}),
    ...(port ? { ports: [{ containerPort: Number(port) }] } : {}),
    ...(env.length > 0 ? { env } : {}),
    resources: {},
    ...(policy ? { imagePullPolicy: policy } : {}),
    ...(flags.is('privileged') ? { securityContext: { privileged: true } } : {}),
    ...(hasStdin ? { stdin: true } : {}),
    ...(hasStdin && !flags.is('leave-stdin-open') ? { stdinOnce: true } : {}),
    ...(flags.is('tty') ? { tty: true } : {}),
  }
  return {
    kind: 'Pod',
    apiVersion: 'v1',
    metadata: {
      name,
      labels: labelsOf(call) ?? { run: name },
      ...(Object.keys(annotations).length > 0 ? { annotations } : {}),
    },
    spec: {
      containers: [container],
      restartPolicy: restartPolicyOf(call),
      dnsPolicy: 'ClusterFirst',
    },
    status: {},
  } as KubeObject
}

function serviceOf(call: Call): KubeObject {
  const [name = ''] = call.args
  const labels = labelsOf(call)
  const port = Number(call.flags.text('port'))
  return {
    kind: 'Service',
    apiVersion: 'v1',
    metadata: { name, ...(labels ? { labels } : {}) },
    spec: {
      ports: [{ protocol: 'TCP', port, targetPort: port }],
      selector: labels ?? { run: name },
    },
    status: { loadBalancer: {} },
  } as KubeObject
}

function restartPolicyOf(call: Call): string {
  const policy = call.flags.text('restart')
  if (policy === '') return 'Always'
  if (['Always', 'OnFailure', 'Never'].includes(policy)) return policy
  throw call.usageError(`invalid restart policy: ${policy}`)
}

function labelsOf({ flags }: Call): { readonly [name: string]: string } | undefined {
  const text = flags.text('labels')
  return text ? parseLabels(text) : undefined
}

/** Parses a comma-separated list of labels, such as `app=web,tier=front`. */
export function parseLabels(text: string): { readonly [name: string]: string } {
  const pairs = text.split(',').map((arg) => {
    const parts = arg.split('=')
    if (parts.length !== 2) throw new CliFailure(`unexpected label spec: ${arg}`)
    if (parts[0] === '') throw new CliFailure('unexpected empty label key')
    return parts
  })
  return sortKeys(Object.fromEntries(pairs))
}

function parseAnnotation(arg: string): readonly [string, string] {
  const index = arg.indexOf('=')
  if (index < 1) throw new CliFailure(`unknown annotation spec: ${arg}`)
  return [arg.slice(0, index), arg.slice(index + 1)]
}

function parseEnvVar(arg: string): { readonly name: string; readonly value?: string } {
  const index = arg.indexOf('=')
  const name = arg.slice(0, index)
  if (index < 1 || isRelaxedEnvVarName(name).length > 0) throw new CliFailure(`invalid env: ${arg}`)
  const value = arg.slice(index + 1)
  return value ? { name, value } : { name }
}
