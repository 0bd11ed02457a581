import type { Pod } from '../../../api/generated/core-v1'
import { hash32 } from '../../../sim/random'

export const hashAnnotation = 'kubernetes.io/config.hash'
export const mirrorAnnotation = 'kubernetes.io/config.mirror'
const sourceAnnotation = 'kubernetes.io/config.source'

/**
 * Turns a manifest into the static pod that the kubelet runs: named after the node, bound to it,
 * with a hash as its UID. The kubelet's `applyDefaults` (`pkg/kubelet/config`).
 */
export function staticPod(manifest: Pod, nodeName: string): Pod {
  const { metadata = { name: '' }, spec } = manifest
  const hash = manifestHash(manifest, nodeName)
  const tolerateNoExecute = { effect: 'NoExecute', operator: 'Exists' }
  return {
    ...manifest,
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      ...metadata,
      name: `${metadata.name ?? ''}-${nodeName}`,
      namespace: metadata.namespace ?? 'default',
      uid: hash,
      annotations: { ...metadata.annotations, [hashAnnotation]: hash, [sourceAnnotation]: 'file' },
    },
    spec: {
      ...spec,
      containers: spec?.containers ?? [],
      nodeName,
      tolerations: [...(spec?.tolerations ?? []), tolerateNoExecute],
    },
  }
}

function manifestHash(manifest: Pod, nodeName: string): string {
  const content = hash32(JSON.stringify(manifest), hash32(nodeName))
  let hash = ''
  for (let i = 0; i < 4; i++) hash += hash32(`${i}`, content).toString(16).padStart(8, '0')
  return hash
}

/** Whether a pod comes from a manifest file, and so runs independently of the API server. */
export function isStatic(pod: Pod): boolean {
  return pod.metadata.annotations?.[sourceAnnotation] === 'file'
}

export function isMirror(pod: Pod): boolean {
  return pod.metadata.annotations?.[mirrorAnnotation] !== undefined
}
