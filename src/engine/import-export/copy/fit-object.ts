// The manifests of a copy's objects, other than workloads and volumes.
import type { CustomResourceDefinition } from '../../api/generated/apiextensions-v1'
import type { HorizontalPodAutoscaler } from '../../api/generated/autoscaling-v2'
import type { CronJob, Job } from '../../api/generated/batch-v1'
import type { PodSpec, Secret, Service } from '../../api/generated/core-v1'
import type { KubeObject } from '../../api/object'
import { isPlainObject, omitUndefined } from '../../std/plain-object'
import { groupKindOf } from '../manifests/group-kind'
import { portableManifest } from '../manifests/portable-manifest'
import type { Notes } from './notes'
import { fitPodSpec } from './pod-spec'
import { definitionKind } from './snapshot'

/** The API server's default `--service-node-port-range`. */
const nodePortRange = { min: 30_000, max: 32_767 }
/** The length in JSON above which a CRD loses its descriptions, so that links stay small. */
const definitionLengthMax = 50_000

/** An object's manifest without finalizers, because their controllers don't run in the copy. */
export function cleanManifest(object: KubeObject): KubeObject {
  const manifest = portableManifest(object)
  const { finalizers: _, ...metadata } = manifest.metadata
  return { ...manifest, metadata }
}

type Report = (text: string) => void

/** Returns the manifest with which an object works in the simulator. */
export function fitObject(object: KubeObject, notes: Notes): KubeObject {
  const manifest = cleanManifest(object)
  const report: Report = (text) => notes.guess(text, object)
  const withSpec = (spec: object) => ({ ...manifest, spec })
  switch (groupKindOf(object)) {
    case 'Secret':
      if ((manifest as Secret).data) report('Every Secret value is a dummy.')
      return manifest
    case 'Service':
      return withSpec(serviceSpecOf(manifest as Service, report))
    case 'Ingress.networking.k8s.io':
      return withoutSnippets(manifest, notes)
    case 'Job.batch':
      report('These unfinished Jobs start again, and each of their pods succeeds within seconds.')
      return withSpec(jobSpecOf((manifest as Job).spec, report))
    case 'CronJob.batch': {
      const { jobTemplate, ...spec } = (manifest as CronJob).spec
      const jobSpec = jobSpecOf(jobTemplate.spec as Job['spec'], report)
      return withSpec({ ...spec, jobTemplate: { ...jobTemplate, spec: jobSpec } })
    }
    case 'HorizontalPodAutoscaler.autoscaling':
      return withSpec(autoscalerSpecOf(object as HorizontalPodAutoscaler, report))
    case 'RuntimeClass.node.k8s.io':
      if (!('handler' in manifest) || manifest.handler === 'runc') return manifest
      report('These RuntimeClasses use runc, the only handler that the machines have.')
      return { ...manifest, handler: 'runc' } as KubeObject
    case definitionKind:
      return withSpec(definitionSpecOf(object as CustomResourceDefinition, notes))
    default:
      return manifest
  }
}

/** Removes the annotations that ingress-nginx's webhook refuses by default. */
function withoutSnippets(ingress: KubeObject, notes: Notes): KubeObject {
  const all = Object.entries(ingress.metadata.annotations ?? {})
  const kept = all.filter(([key]) => !/^nginx\.ingress\.kubernetes\.io\/.*-snippet$/.test(key))
  if (kept.length === all.length) return ingress
  notes.leaveOut('The nginx snippets of these Ingresses are left out.', ingress)
  return { ...ingress, metadata: { ...ingress.metadata, annotations: Object.fromEntries(kept) } }
}

function jobSpecOf({ managedBy: _, ...spec }: Job['spec'], report: Report): object {
  const podSpec = fitPodSpec(spec.template.spec as PodSpec, report)
  return { ...spec, template: { ...spec.template, spec: podSpec } }
}

function serviceSpecOf({ spec }: Service, report: Report): object {
  const ports = spec.ports?.map(({ nodePort, ...port }) => {
    if (!nodePort) return port
    if (nodePort >= nodePortRange.min && nodePort <= nodePortRange.max) return { ...port, nodePort }
    report(newNodePorts)
    return port
  })
  const isDualStack = spec.ipFamilyPolicy === 'RequireDualStack'
  if (isDualStack) report('These dual-stack Services have only an IPv4 address here.')
  return omitUndefined({
    ...spec,
    ports,
    ipFamilyPolicy: isDualStack ? 'PreferDualStack' : spec.ipFamilyPolicy,
    loadBalancerClass: undefined,
    loadBalancerIP: undefined,
  })
}

export const newNodePorts = "These Services get other node ports, because theirs aren't available."

/** Keeps an autoscaler from removing replicas, which it would because the copy has no load. */
function autoscalerSpecOf({ spec, status }: HorizontalPodAutoscaler, report: Report): object {
  const current = Math.min(status?.currentReplicas ?? 0, spec.maxReplicas)
  if (!(current > (spec.minReplicas ?? 1))) return spec
  report('The copy has no load, so minReplicas of these autoscalers is raised to their replicas.')
  return { ...spec, minReplicas: current }
}

function definitionSpecOf(definition: CustomResourceDefinition, notes: Notes): object {
  const { conversion, ...spec } = definition.spec
  notes.guess('Custom resources are only data here, because no operator runs.', definition)
  if (conversion?.strategy === 'Webhook') {
    notes.leaveOut('The conversion webhooks of these CRDs are left out.', definition)
  }
  if (JSON.stringify(spec).length <= definitionLengthMax) return spec
  notes.leaveOut('The field descriptions of these large CRDs are left out.', definition)
  return withoutDescriptions(spec) as object
}

/** The keywords of a schema whose values are the user's data, not schemas. */
const dataKeywords = ['default', 'enum', 'example']

function withoutDescriptions(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutDescriptions)
  if (!isPlainObject(value)) return value
  return Object.fromEntries(
    Object.entries(value)
      .filter(([key, inner]) => key !== 'description' || typeof inner !== 'string')
      .map(([key, inner]) => [
        key,
        dataKeywords.includes(key) ? inner : withoutDescriptions(inner),
      ]),
  )
}
