// Extracts the descriptions of Kubernetes' types and fields from the typings of two npm packages
// (both Apache-2.0) at build time, so that the repository doesn't contain them. kubernetes-types
// keeps the original line breaks. @kubernetes/client-node is newer, but omits the descriptions of
// fields that are structs.
import fs from 'node:fs'
import path from 'node:path'
import { root } from '../project-files.ts'
import { replaceFile } from '../replace-file.ts'

export const packages = ['kubernetes-types', '@kubernetes/client-node']
const typesDirectory = path.join(root, 'node_modules/kubernetes-types')
const modelsDirectory = path.join(root, 'node_modules/@kubernetes/client-node/dist/gen/models')

const aggregatorPrefix = 'io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.'
/** The APIService types, which are served in addition to the types in `schema.json`. */
const aggregatorTypes = ['', 'List', 'Spec', 'Status', 'Condition'].map((end) => `APIService${end}`)

/** Matches the declaration of a type or of a field, with its doc comment if it has one. */
const declarationPattern =
  /(?:\/\*\*((?:(?!\*\/)[\s\S])*)\*\/\s*)?(?:export (?:declare )?(?:class|interface|type) (\w+)|\n\s+(?:readonly )?'?([\w$-]+)'?\??:)/g

/** One type's descriptions by field. The key `''` holds the description of the type itself. */
type Descriptions = Record<string, string>

/** Parses one typings file into the descriptions of each type. */
export function descriptionsOf(typing: string) {
  const types: Record<string, Descriptions> = {}
  let descriptions: Descriptions = {}
  for (const [, comment = '', type, field = ''] of typing.matchAll(declarationPattern)) {
    if (type) {
      descriptions = {}
      types[type] ??= descriptions
    }
    const text = plainText(comment)
    // The OpenAPI generator prefixes field names that are reserved words with an underscore.
    if (text !== '') descriptions[type ? '' : field.replace(/^_/, '')] ??= text
  }
  return types
}

const plainText = (comment: string) =>
  comment
    .split('\n')
    .map((line) => line.replace(/^\s*\* ?/, '').trimEnd())
    .join('\n')
    .trim()

/**
 * Restores the paragraphs and removes the escapes in a description from @kubernetes/client-node,
 * which joins all lines. Two spaces mark a blank line.
 */
const unfold = (text?: string) => text?.replace(/\\(.)/g, '$1').replace(/(\S) {2}(?=\S)/g, '$1\n\n')

const collapseWhitespace = (text: string) => text.replace(/\s+/g, ' ')

/**
 * Prefers the newer description, unless it is missing or differs from the older one only in
 * whitespace.
 */
function chooseDescription(older?: string, newer?: string) {
  const text = unfold(newer)
  return older !== undefined &&
    (text === undefined || collapseWhitespace(older) === collapseWhitespace(text))
    ? older
    : text
}

function readTypes(file: string) {
  return fs.existsSync(file) ? descriptionsOf(fs.readFileSync(file, 'utf8')) : {}
}

/** Returns the descriptions by definition name. */
function allDescriptions() {
  const schema = fs.readFileSync(path.join(root, 'src/engine/api/data/schema.json'), 'utf8')
  const { definitions } = JSON.parse(schema)
  const files = new Map()
  const result: Record<string, Descriptions> = {}
  for (const name of [
    ...Object.keys(definitions),
    ...aggregatorTypes.map((one) => aggregatorPrefix + one),
  ]) {
    const [group = '', version = '', type = ''] = name.split('.').slice(-3)
    const file = path.join(typesDirectory, group, `${version}.d.ts`)
    if (!files.has(file)) files.set(file, readTypes(file))
    const older = files.get(file)[type] ?? {}
    const newer = readClientDescriptions(group, version, type)
    const { properties = {} } = definitions[name] ?? {}
    const descriptions: Descriptions = {}
    for (const field of new Set(['', ...Object.keys(older), ...Object.keys(newer)])) {
      // For a field that refers to a type, @kubernetes/client-node only repeats that type's
      // description.
      const text = chooseDescription(
        older[field],
        properties[field]?.$ref ? undefined : newer[field],
      )
      if (text) descriptions[field] = text
    }
    if (Object.keys(descriptions).length > 0) result[name] = descriptions
  }
  return result
}

/**
 * Reads a type's descriptions from @kubernetes/client-node, which names
 * `io.k8s.api.core.v1.PodSpec` `V1PodSpec`. If two groups share a type name, the group is a prefix,
 * as in `CoreV1Event`.
 */
function readClientDescriptions(group: string, version: string, type: string): Descriptions {
  const capitalize = (word: string) => word.charAt(0).toUpperCase() + word.slice(1)
  const name = `${capitalize(version)}${type}`
  for (const candidate of [name, `${capitalize(group)}${name}`]) {
    const { [candidate]: descriptions } = readTypes(path.join(modelsDirectory, `${candidate}.d.ts`))
    if (descriptions) return descriptions
  }
  return {}
}

/**
 * Returns the path of a JSON file with all descriptions. The file is generated once for each
 * combination of package versions.
 */
export function descriptionsFile() {
  const versions = packages.map((name) => {
    const file = path.join(root, 'node_modules', name, 'package.json')
    return fs.existsSync(file) ? JSON.parse(fs.readFileSync(file, 'utf8')).version : 'none'
  })
  const cacheFile = path.join(root, '.cache', `descriptions-${versions.join('-')}.json`)
  if (!fs.existsSync(cacheFile)) replaceFile(cacheFile, JSON.stringify(allDescriptions()))
  return cacheFile
}
