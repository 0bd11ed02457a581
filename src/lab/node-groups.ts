import { parseSpec } from './parse-spec'
import type { NodeGroup } from './spec'

/** `big=16,64Gi,3`: name, processors, memory, and how many instances there may be. */
export const nodeGroupText = ({ name, cpu, memory, max }: NodeGroup): string =>
  `${name}=${cpu},${memory},${max}`

/** Several groups, with spaces between them; a text says what is wrong. */
export function parseNodeGroups(text: string): readonly NodeGroup[] | string {
  const words = text.split(/\s+/).filter((word) => word !== '')
  const groups: NodeGroup[] = []
  for (const word of words) {
    const [, name, cpu, memory, max] = /^([^=,]+)=([^=,]+),([^=,]+),(\d+)$/.exec(word) ?? []
    if (!name || !cpu || !memory) return `Write a group as big=16,64Gi,3 instead of ${word}.`
    groups.push({ name, cpu, memory, max: Number(max) })
  }
  const parsed = parseSpec({ nodeGroups: groups })
  return parsed.ok ? groups : parsed.error.replace('spec.nodeGroups is wrong: ', '')
}
