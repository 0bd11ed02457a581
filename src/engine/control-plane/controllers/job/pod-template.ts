// Builds a Job's pods from its template, as upstream's `manageJob` does.
import type { Job } from '../../../api/generated/batch-v1'
import type { Container, Pod, PodSpec } from '../../../api/generated/core-v1'
import { JOBS } from '../../../api/resources'
import { controllerRef } from '../owners'
import { failureAnnotations } from './index-failures'
import { indexAnnotation } from './indexes'
import { trackingFinalizer } from './tracking-finalizer'

const indexVariable = 'JOB_COMPLETION_INDEX'
/**
 * The maximum length of a `generateName` prefix. The API server truncates a longer prefix before it
 * appends five random characters.
 */
const generatedNameMax = 58

/** Builds a pod for a NonIndexed Job. */
export function jobPod(job: Job): object {
  return buildPod(job, `${job.metadata.name}-`, {}, job.spec.template.spec as PodSpec)
}

/**
 * Builds the pod for a completion index, with the index in its name, hostname and environment. With
 * `backoffLimitPerIndex`, `last` is the failed pod that it replaces.
 */
export function indexedJobPod(job: Job, index: number, last: Pod | undefined): object {
  const { name } = job.metadata
  const spec = job.spec.template.spec as PodSpec
  const { initContainers } = spec
  const suffix = `-${index}-`
  const indexMetadata = { [indexAnnotation]: String(index) }
  const indexed = {
    ...spec,
    containers: spec.containers.map(withIndexVariable),
    ...(initContainers && { initContainers: initContainers.map(withIndexVariable) }),
    hostname: `${name}-${index}`,
  }
  const pod = buildPod(
    job,
    name.slice(0, generatedNameMax - suffix.length) + suffix,
    indexMetadata,
    indexed,
  )
  if (job.spec.backoffLimitPerIndex === undefined) return pod
  const annotations = { ...pod.metadata.annotations, ...failureAnnotations(job, last) }
  return { ...pod, metadata: { ...pod.metadata, annotations } }
}

function buildPod(
  job: Job,
  generateName: string,
  indexMetadata: { readonly [name: string]: string },
  spec: PodSpec,
) {
  const { labels, annotations, finalizers = [] } = job.spec.template.metadata ?? {}
  const hasAnnotations = annotations !== undefined || Object.keys(indexMetadata).length > 0
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      generateName,
      namespace: job.metadata.namespace,
      labels: { ...labels, ...indexMetadata },
      ...(hasAnnotations && { annotations: { ...annotations, ...indexMetadata } }),
      finalizers: finalizers.includes(trackingFinalizer)
        ? finalizers
        : [...finalizers, trackingFinalizer],
      ownerReferences: [controllerRef(JOBS, job)],
    },
    spec,
  }
}

function withIndexVariable(container: Container): Container {
  const { env = [] } = container
  if (env.some(({ name }) => name === indexVariable)) return container
  const fieldPath = `metadata.labels['${indexAnnotation}']`
  return {
    ...container,
    env: [...env, { name: indexVariable, valueFrom: { fieldRef: { fieldPath } } }],
  }
}
