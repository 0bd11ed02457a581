import { parseSpec } from './parse-spec'
import type { NodeGroup } from './spec'

/**
 * Formats a node group as in `big=16,64Gi,3`: its name, CPUs, memory and maximum number of
 * instances.
 */
export const formatNodeGroup = ({ name, cpu, memory, max }: NodeGroup): string =>
  `${name}=${cpu},${memory},${max}`

/**
 * Parses space-separated node groups in the format of `formatNodeGroup`. Returns an error message
 * if they are invalid.
 */
export function parseNodeGroups(text: string): readonly NodeGroup[] | string {
  const tokens = text.split(/\s+/).filter((token) => token !== '')
  const groups: NodeGroup[] = []
  for (const token of tokens) {
    const [, name, cpu, memory, max] = /^([^=,]+)=([^=,]+),([^=,]+),(\d+)$/.exec(token) ?? []
    if (!name || !cpu || !memory) return `Write a group as big=16,64Gi,3 instead of ${token}.`
    groups.push({ name, cpu, memory, max: Number(max) })
  }
  const parsed = parseSpec({ nodeGroups: groups })
  return parsed.ok ? groups : parsed.error.replace('spec.nodeGroups is wrong: ', '')
}
