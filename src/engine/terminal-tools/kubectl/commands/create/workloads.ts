// `kubectl create job` and `cronjob`. Mirrors `CreateJobOptions` and `CreateCronJobOptions` in
// k8s.io/kubectl.
import type { JobSpec } from '../../../../api/generated/batch-v1'
import type { KubeObject } from '../../../../api/object'
import type { Task } from '../../../../sim/task'
import { CliFailure } from '../../../cobra/failure'
import type { Call } from '../../call'
import { parseResourceArgs } from '../../select'
import { commandFromArgs, createSubcommand, metadataOf } from './subcommand'

export const createJob = createSubcommand('create job', {
  resource: 'jobs',
  errorPrefix: 'failed to create job: ',
  build(call, name) {
    const [image, from] = [call.flags.text('image'), call.flags.text('from')]
    if (Boolean(image) === Boolean(from)) {
      throw new CliFailure('either --image or --from must be specified')
    }
    if (from && commandFromArgs(call).length > 0) {
      throw new CliFailure('cannot specify --from and command')
    }
    if (from) return jobFromCronJob(call, name, from)
    return {
      kind: 'Job',
      apiVersion: 'batch/v1',
      metadata: metadataOf(call, name),
      spec: { template: templateOf(call, name, 'Never') },
      status: {},
    }
  },
})

export const createCronJob = createSubcommand('create cronjob', {
  resource: 'cronjobs',
  errorPrefix: 'failed to create cronjob: ',
  requiredFlags: ['image', 'schedule'],
  build: (call, name) => ({
    kind: 'CronJob',
    apiVersion: 'batch/v1',
    metadata: metadataOf(call, name),
    spec: {
      schedule: call.flags.text('schedule'),
      jobTemplate: {
        metadata: { name },
        spec: { template: templateOf(call, name, call.flags.text('restart') || 'OnFailure') },
      },
    },
    status: {},
  }),
})

function templateOf(call: Call, name: string, restartPolicy: string): object {
  const command = commandFromArgs(call)
  return {
    metadata: {},
    spec: {
      containers: [
        {
          name,
          image: call.flags.text('image'),
          ...(command.length > 0 ? { command } : {}),
          resources: {},
        },
      ],
      restartPolicy,
    },
  }
}

interface CronJobLike extends KubeObject {
  readonly spec: {
    readonly jobTemplate: {
      readonly metadata?: KubeObject['metadata']
      readonly spec: JobSpec
    }
  }
}

/** Builds a Job from a CronJob's job template, for `create job --from=cronjob/NAME`. */
function* jobFromCronJob(call: Call, name: string, from: string): Task<KubeObject> {
  const named = yield* parseResourceArgs(call, [from])
  const [first] = named
  if (named.length !== 1 || !first?.names?.[0]) {
    throw new CliFailure('resource(s) were provided, but no name was specified')
  }
  const location = { namespace: call.namespace, name: first.names[0] }
  const found = (yield* call.client.get(first.resource, location)) as CronJobLike
  if (first.resource.kind !== 'CronJob') {
    const { group, version, kind } = first.resource
    throw new CliFailure(`unknown object type *${group === '' ? 'v1' : version}.${kind}`)
  }
  const { metadata, spec } = found.spec.jobTemplate
  return {
    kind: 'Job',
    apiVersion: 'batch/v1',
    metadata: {
      ...metadataOf(call, name),
      ...(metadata?.labels ? { labels: metadata.labels } : {}),
      annotations: { 'cronjob.kubernetes.io/instantiate': 'manual', ...metadata?.annotations },
      ownerReferences: [
        {
          apiVersion: 'batch/v1',
          kind: 'CronJob',
          name: found.metadata.name,
          uid: found.metadata.uid ?? '',
          controller: true,
        },
      ],
    },
    spec,
    status: {},
  } as KubeObject
}
