// The text of the generated files in src/engine/api/data: one entry per line, including the additions.
import fs from 'node:fs'
import path from 'node:path'
import { parse } from 'yaml'
import type { ApiGroup } from '#engine/api/machinery/discovery'

export const dataDirectory = path.resolve(import.meta.dirname, '../../../engine/api/data')

const readAdditions = (name: string) =>
  parse(fs.readFileSync(path.join(dataDirectory, `additions/${name}.yaml`), 'utf8'))

function formatEntries(entries: object): string {
  const lines = Object.entries(entries)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, value]) => `"${name}": ${JSON.stringify(value)}`)
  return `{\n${lines.join(',\n')}\n}`
}

export const formatSchema = (definitions: object) =>
  `{"definitions":${formatEntries({ ...definitions, ...readAdditions('schema') })}}\n`

export const formatProtobuf = (messages: object) =>
  `${formatEntries({ ...messages, ...readAdditions('protobuf') })}\n`

export function formatDiscovery(data: { version: object; groups: readonly ApiGroup[] }): string {
  const all: ApiGroup[] = [...data.groups, ...readAdditions('discovery')]
  const groups = [...new Map(all.map((group) => [group.name, group])).values()]
  return `${JSON.stringify({ ...data, groups }).replace(/\{"name"|(?<=,)\{"version"/g, '\n$&')}\n`
}

export const formatBootstrap = (objects: readonly object[]) =>
  `[\n${objects.map((object) => JSON.stringify(object)).join(',\n')}\n]\n`

/** Returns the committed files with the current additions, by name. */
export function mergeAdditions(): { [name: string]: string } {
  const read = (name: string) => JSON.parse(fs.readFileSync(path.join(dataDirectory, name), 'utf8'))
  return {
    'schema.json': formatSchema(read('schema.json').definitions),
    'protobuf.json': formatProtobuf(read('protobuf.json')),
    'discovery.json': formatDiscovery(read('discovery.json')),
  }
}
