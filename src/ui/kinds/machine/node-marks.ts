import type { Node } from '../../../api/generated/core-v1'

export interface NodeMark {
  readonly text: string
  readonly title: string
}

const ROLE_PREFIX = 'node-role.kubernetes.io/'

/**
 * Returns the taints and labels that the user gave a Node. Kubernetes' own taints are left out,
 * and so are labels with a prefix, which components and providers set. `hasRoleTaints` adds
 * the taint of a master.
 */
export function nodeMarks(
  node: Node | undefined,
  { hasRoleTaints = false } = {},
): readonly NodeMark[] {
  const pair = (key: string, value = '') => (value ? `${key}=${value}` : key)
  const taints = (node?.spec?.taints ?? []).filter(
    ({ key }) => !key.includes('kubernetes.io/') || (hasRoleTaints && key.startsWith(ROLE_PREFIX)),
  )
  const labels = Object.entries(node?.metadata.labels ?? {}).filter(([key]) => !key.includes('/'))
  return [
    ...taints.map(({ key, value, effect }) => ({
      text: `taint ${key.replace(ROLE_PREFIX, '')}`,
      title: `Taint ${pair(key, value)}:${effect}`,
    })),
    ...labels.map(([key, value]) => ({
      text: pair(key, value),
      title: `Label ${pair(key, value)}`,
    })),
  ]
}
