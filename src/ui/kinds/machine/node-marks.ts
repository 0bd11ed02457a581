import type { Node } from '../../../api/generated/core-v1'

export interface NodeMark {
  readonly text: string
  readonly title: string
}

/**
 * Returns the taints and labels that the user gave a Node. Kubernetes' own taints are left out,
 * and so are labels with a prefix, which components and providers set.
 */
export function nodeMarks(node: Node | undefined): readonly NodeMark[] {
  const pair = (key: string, value = '') => (value ? `${key}=${value}` : key)
  const taints = (node?.spec?.taints ?? []).filter(({ key }) => !key.includes('kubernetes.io/'))
  const labels = Object.entries(node?.metadata.labels ?? {}).filter(([key]) => !key.includes('/'))
  return [
    ...taints.map(({ key, value, effect }) => ({
      text: `taint ${key}`,
      title: `Taint ${pair(key, value)}:${effect}`,
    })),
    ...labels.map(([key, value]) => ({
      text: pair(key, value),
      title: `Label ${pair(key, value)}`,
    })),
  ]
}
