import { bytesOf } from '../../../std/bytes'
import type { Dependency } from '../chart/chart'
import { toJson } from '../templates/values'
import { digestOf } from './index-file'

/** The fields of Helm's `Dependency` struct, in the order of its JSON. */
const fields = [
  'name',
  'version',
  'repository',
  'condition',
  'tags',
  'enabled',
  'import-values',
  'alias',
] as const

function marshal(dependency: Dependency): string {
  const present = fields.filter((field) => dependency[field] !== undefined)
  return `{${present.map((field) => `"${field}":${toJson(dependency[field])}`).join()}}`
}

/** Returns the digest in `Chart.lock`, which detects a change of `Chart.yaml`. Helm's `HashReq`. */
export function lockDigest(declared: readonly Dependency[], locked: readonly Dependency[]): string {
  const lists = [declared, locked].map((list) => `[${list.map(marshal).join()}]`)
  return `sha256:${digestOf(bytesOf(`[${lists.join()}]`))}`
}
