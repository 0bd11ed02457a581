// Status summaries for ConfigMaps and Secrets.
import type { ConfigMap, Pod, Secret } from '#engine/api/generated/core-v1'
import type { KubeObject } from '#engine/api/object'
import { podReferences } from '#engine/api/workloads/pod-references'
import { isListedSecret, redactedValue } from '#engine/lab/host/attachment'
import { formatCount } from '../../base/words'
import { pluralOf } from '../../session/objects/object-path'
import type { Kind, RelatedObjects, Status } from '../kind'

export const configMap = {
  status(object, related) {
    const data = { ...object.data, ...object.binaryData }
    const sentence = `${sizeText(data, bytesOf(data))} ${usesText(object, related)}`
    return storedStatus('Stored', sentence)
  },
  selects: (object) => (pod) => isUsing(pod, object, 'ConfigMap'),
} satisfies Kind<ConfigMap>

export const secret = {
  status(object, related) {
    const { data = {}, type = 'Opaque' } = object
    if (isRedacted(object) || isListedSecret(object)) {
      const count = formatCount(keyCountOf(object), 'value')
      return storedStatus(type, `${count}. ${usesText(object, related)}`)
    }
    const size = sizeText(data, Math.floor((bytesOf(data) * 3) / 4))
    return storedStatus(
      type,
      `${size} ${usesText(object, related)} Values are hidden until you show them.`,
    )
  },
  selects: (object) => (pod) => isUsing(pod, object, 'Secret'),
} satisfies Kind<Secret>

/** Whether `kubarium attach` has removed a Secret's values, and with them their sizes. */
export function isRedacted({ data = {} }: Pick<Secret, 'data'>): boolean {
  return Object.values(data).includes(redactedValue)
}

export function keyCountOf(config: ConfigMap | Secret): number {
  const { data, binaryData } = config as ConfigMap
  return isListedSecret(config) ? config.keyCount : Object.keys({ ...data, ...binaryData }).length
}

function storedStatus(word: string, sentence: string): Status {
  return { tone: 'grey', word, sentence }
}

interface Values {
  readonly [key: string]: string
}

/** Returns the total length of the values as stored, without decoding base64. */
function bytesOf(values: Values): number {
  return Object.values(values).reduce((sum, value) => sum + value.length, 0)
}

function sizeText(values: Values, bytes: number): string {
  return `${formatCount(Object.keys(values).length, 'value')}, ${formatCount(bytes, 'byte')}.`
}

function usesText({ immutable }: ConfigMap | Secret, { pods, blindSpot }: RelatedObjects): string {
  const uses =
    pods.length > 0
      ? `Used by ${formatCount(pods.length, 'pod')}.`
      : (blindSpot ?? 'No pod uses it.')
  return immutable ? `${uses} It is immutable.` : uses
}

function isUsing(pod: Pod, { metadata }: KubeObject, kind: 'ConfigMap' | 'Secret'): boolean {
  return pod.metadata.namespace === metadata.namespace && usesConfig(pod, kind, metadata.name)
}

/**
 * Returns whether a pod uses a ConfigMap or Secret through a volume, an environment variable or
 * `imagePullSecrets`.
 */
export function usesConfig(pod: Pod, kind: 'ConfigMap' | 'Secret', name: string): boolean {
  const resource = pluralOf(kind)
  return [...podReferences(pod)].some((used) => used.resource === resource && used.name === name)
}
