// A container's environment variables, and the fields that set them.

import type { Pod, Secret } from '../../../api/generated/core-v1'
import type { Caller } from '../../../lab/calls/call'
import { mountedFilesOf, type Setting, variablesOf } from '../../../lab/calls/settings'
import type { Source, Verdict } from '../../../lab/diagnosis/diagnosis'
import { redactedValue } from '../../../lab/host/attachment'
import { decodeBase64 } from '../../../std/base64'
import { isText, isUnencodedText } from '../../../std/unencoded-text'
import type { DiagnosisContext } from '../context'
import type { IndexedObjects } from '../object-store'
import { fieldSource, remark } from '../verdict'
import { type PodContainer, podContainers } from './containers'

export function callerOf(objects: IndexedObjects, { pod, spec }: PodContainer): Caller {
  const { namespace = 'default' } = pod.metadata
  return {
    namespace,
    metadata: pod.metadata,
    spec: pod.spec,
    container: spec,
    configMap: (name) => objects.get('ConfigMap', `${namespace}/${name}`),
    secret: (name) => objects.get('Secret', `${namespace}/${name}`),
  }
}

/** Returns a container's environment variables, with the values that it would get if it started now. */
export const variablesIn = (
  { objects }: DiagnosisContext,
  container: PodContainer,
): readonly Setting[] => [...variablesOf(callerOf(objects, container)).values()]

export function variableSource(
  context: DiagnosisContext,
  { pod, path }: PodContainer,
  { from, path: field }: Pick<Setting, 'from' | 'path'>,
): Source {
  const config = from && context.objects.get(from.kind, `${pod.metadata.namespace}/${from.name}`)
  if (from && config) return fieldSource(config, ['data', from.key])
  return context.podSource(pod, [...path, ...field, 'value'])
}

/** Matches the names of variables whose values must be text, and can't be binary data such as an encryption key. */
export const textVariable = /(^|_)(PASSWORD|PASS|USER|USERNAME|HOST|URL)$/i

/** Finds a Secret value that a pod uses, and that was written under `data` without being encoded as base64. */
export function unencodedSecretRemark(
  context: DiagnosisContext,
  pod: Pod | undefined,
): Verdict | undefined {
  if (!pod) return undefined
  const uses = podContainers(pod).flatMap((container) => [
    ...variablesIn(context, container),
    ...mountedFilesOf(callerOf(context.objects, container)).map(({ from }) => ({ from, key: '' })),
  ])
  for (const { from, key: variable } of uses) {
    if (from?.kind !== 'Secret') continue
    const { name, key } = from
    const secret = context.objects.get<Secret>('Secret', `${pod.metadata.namespace}/${name}`)
    const value = secret?.data?.[key]
    if (!secret || !value || value === redactedValue) continue
    const isWrong = textVariable.test(variable)
      ? !isText(decodeBase64(value))
      : isUnencodedText(value)
    if (!isWrong) continue
    const workload = context.workloadOf(pod).metadata.name
    const source = fieldSource(secret, ['data', key])
    return remark({ type: 'unencodedSecret', workload, secret: name, key }, source)
  }
  return undefined
}
