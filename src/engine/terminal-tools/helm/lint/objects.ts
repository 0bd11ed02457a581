// The lint rules for rendered templates and for the files in `crds/`.

import { nameIsPathSegment } from '../../../api/kinds/checks'
import { aggregateMessages } from '../../../api/machinery/field'
import { isDNS1035Label, isDNS1123Label, isDNS1123Subdomain } from '../../../api/machinery/names'
import { goQuote } from '../../../std/go-text'
import { yamlDocuments } from '../chart/decode'
import { withContext } from '../chart/error'
import { type Head, parseHead } from '../chart/manifests'
import type { LintFinding } from './finding'

/** The removed APIs that charts commonly used, with minor versions of Kubernetes. */
const removedApis: readonly [type: RegExp, deprecated: number, removed: number, group: string][] = [
  [/^extensions\/v1beta1 Ingress$/, 14, 22, 'networking.k8s.io'],
  [/^extensions\/v1beta1 NetworkPolicy$/, 9, 16, 'networking.k8s.io'],
  [/^(extensions|apps)\/v1beta1 (Deployment|\w+Set)$/, 8, 16, 'apps'],
  [/^apps\/v1beta2 /, 9, 16, 'apps'],
  [/^batch\/v1beta1 CronJob$/, 21, 25, 'batch'],
  [/^policy\/v1beta1 PodDisruptionBudget$/, 21, 25, 'policy'],
  [/^networking.k8s.io\/v1beta1 Ingress/, 19, 22, 'networking.k8s.io'],
  [/^rbac.authorization.k8s.io\/v1beta1 /, 17, 22, 'rbac.authorization.k8s.io'],
  [/^admissionregistration.k8s.io\/v1beta1 \w+Webhook/, 16, 22, 'admissionregistration.k8s.io'],
  [/^scheduling.k8s.io\/v1beta1 PriorityClass$/, 14, 22, 'scheduling.k8s.io'],
  [/^storage.k8s.io\/v1beta1 (StorageClass|CSIDriver)$/, 19, 22, 'storage.k8s.io'],
]

/** `minor` is the minor version of Kubernetes. Throws if the output isn't valid YAML. */
export function* lintTemplate(path: string, output: string, minor: number): Generator<LintFinding> {
  const extension = /\.[^./]*$/.exec(path)?.[0] ?? ''
  if (extension === '.tpl' || extension === '.txt') return
  if (extension !== '.yaml' && extension !== '.yml') {
    const valid = 'Valid extensions are .yaml, .yml, .tpl, or .txt'
    return yield ['ERROR', `file extension '${extension}' not valid. ${valid}`]
  }
  const firstLine = output.split('\n').find((line) => line.trim()) ?? ''
  if (/^[ \t]/.test(firstLine)) {
    const problem = `document starts with an illegal indent: ${goQuote(firstLine)}`
    yield ['WARNING', `${problem}, which may cause parsing problems`]
  }
  for (const head of parseHeads(output)) {
    const { kind, name } = head
    for (const warning of [nameProblem(head), deprecation(head, minor)]) {
      if (warning) yield ['WARNING', warning]
    }
    const needsSelector = /^(Deployment|(Replica|Daemon|Stateful)Set)$/.test(kind)
    if (needsSelector && !/matchLabels|matchExpressions/.test(output)) {
      const rule = `a ${kind} must contain matchLabels or matchExpressions`
      yield ['ERROR', `${rule}, and "${name}" does not`]
    }
  }
}

export function* lintCrds(text: string): Generator<LintFinding> {
  const [group, kind] = ['apiextensions.k8s.io', 'CustomResourceDefinition']
  for (const head of parseHeads(text)) {
    if (!head.apiVersion.startsWith(group)) yield ['ERROR', `apiVersion is not in '${group}'`]
    if (head.kind !== kind) yield ['ERROR', `object kind is not '${kind}'`]
  }
}

function parseHeads(text: string): Head[] {
  return withContext('unable to parse YAML', () =>
    yamlDocuments(text).flatMap((document) => parseHead(document) ?? []),
  )
}

function nameProblem({ kind, name }: Head): string | undefined {
  const quoted = goQuote(name)
  const errors = nameErrors(kind, name).map((m) => `metadata.name: Invalid value: ${quoted}: ${m}`)
  if (errors.length === 0) return undefined
  return `object name does not conform to Kubernetes naming requirements: ${quoted}: ${aggregateMessages(errors)}`
}

function nameErrors(kind: string, name: string): readonly string[] {
  if (kind === 'Service') return isDNS1035Label(name)
  if (kind === 'Namespace') return isDNS1123Label(name)
  if (/^(Cluster)?Role(Binding)?$/.test(kind)) return nameIsPathSegment(name, false)
  return kind === 'CertificateSigningRequest' ? [] : isDNS1123Subdomain(name)
}

function deprecation({ apiVersion, kind }: Head, minor: number): string | undefined {
  const type = `${apiVersion} ${kind}`
  if (type === 'v1 Endpoints' && minor >= 33) {
    return `${type} is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice`
  }
  const [, deprecated, removed, group] = removedApis.find(([pattern]) => pattern.test(type)) ?? []
  if (!deprecated || minor < deprecated) return undefined
  return `${type} is deprecated in v1.${deprecated}+, unavailable in v1.${removed}+; use ${group}/v1 ${kind}`
}
