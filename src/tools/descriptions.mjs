// Extracts the descriptions of Kubernetes' types and fields from the typings of two npm packages
// (both Apache-2.0) at build time, so that the repository doesn't contain them. kubernetes-types
// keeps the original line breaks. @kubernetes/client-node is newer, but omits the descriptions of
// fields that are structs.
import fs from 'node:fs'
import path from 'node:path'
import { root } from './setup.mjs'

export const packages = ['kubernetes-types', '@kubernetes/client-node']

const aggregator = 'io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.'
/** The APIService types, which are served in addition to the types in `schema.json`. */
const aggregated = ['', 'List', 'Spec', 'Status', 'Condition'].map((end) => `APIService${end}`)

/** Matches the declaration of a type or of a field, with its doc comment if it has one. */
const declared =
  /(?:\/\*\*((?:(?!\*\/)[\s\S])*)\*\/\s*)?(?:export (?:declare )?(?:class|interface|type) (\w+)|\n\s+(?:readonly )?'?([\w$-]+)'?\??:)/g

/**
 * Parses one typings file into `{ Type: { '': 'type description', field: 'field description' } }`.
 */
export function descriptionsOf(typing) {
  const types = {}
  let texts = {}
  for (const [, comment = '', type, field = ''] of typing.matchAll(declared)) {
    if (type) {
      texts = {}
      types[type] ??= texts
    }
    const text = plainText(comment)
    // The OpenAPI generator prefixes field names that are reserved words with an underscore.
    if (text !== '') texts[type ? '' : field.replace(/^_/, '')] ??= text
  }
  return types
}

const plainText = (comment) =>
  comment
    .split('\n')
    .map((line) => line.replace(/^\s*\* ?/, '').trimEnd())
    .join('\n')
    .trim()

/**
 * Restores the paragraphs and removes the escapes in a description from @kubernetes/client-node,
 * which joins all lines. Two spaces mark a blank line.
 */
const unfolded = (text) => text?.replace(/\\(.)/g, '$1').replace(/(\S) {2}(?=\S)/g, '$1\n\n')

const words = (text) => text.replace(/\s+/g, ' ')

/**
 * Prefers the newer description, unless it is missing or differs from the older one only in
 * whitespace.
 */
function chosen(lines, newer) {
  const text = unfolded(newer)
  return lines !== undefined && (text === undefined || words(lines) === words(text)) ? lines : text
}

function readTypes(file) {
  return fs.existsSync(file) ? descriptionsOf(fs.readFileSync(file, 'utf8')) : {}
}

/**
 * Returns the descriptions by definition name and field. The key `''` holds the description of the
 * type itself.
 */
function allDescriptions() {
  const [typesFolder, clientFolder] = packages.map((name) => path.join(root, 'node_modules', name))
  const schema = fs.readFileSync(path.join(root, 'src/api/data/schema.json'), 'utf8')
  const { definitions } = JSON.parse(schema)
  const files = new Map()
  const result = {}
  for (const name of [...Object.keys(definitions), ...aggregated.map((one) => aggregator + one)]) {
    const [group, version, type] = name.split('.').slice(-3)
    const file = path.join(typesFolder, group, `${version}.d.ts`)
    if (!files.has(file)) files.set(file, readTypes(file))
    const older = files.get(file)[type] ?? {}
    const newer = newerTexts(path.join(clientFolder, 'dist/gen/models'), [group, version, type])
    const { properties = {} } = definitions[name] ?? {}
    const texts = {}
    for (const field of new Set(['', ...Object.keys(older), ...Object.keys(newer)])) {
      // For a field that refers to a type, @kubernetes/client-node only repeats that type's
      // description.
      const text = chosen(older[field], properties[field]?.$ref ? undefined : newer[field])
      if (text) texts[field] = text
    }
    if (Object.keys(texts).length > 0) result[name] = texts
  }
  return result
}

/**
 * Reads a type's descriptions from @kubernetes/client-node, which names
 * `io.k8s.api.core.v1.PodSpec` `V1PodSpec`. If two groups share a type name, the group is a prefix,
 * as in `CoreV1Event`.
 */
function newerTexts(folder, [group, version, type]) {
  const upper = (word) => word.charAt(0).toUpperCase() + word.slice(1)
  const name = `${upper(version)}${type}`
  for (const candidate of [name, `${upper(group)}${name}`]) {
    const { [candidate]: texts } = readTypes(path.join(folder, `${candidate}.d.ts`))
    if (texts) return texts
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
  const made = path.join(root, '.cache', `descriptions-${versions.join('-')}.json`)
  if (!fs.existsSync(made)) {
    fs.mkdirSync(path.dirname(made), { recursive: true })
    fs.writeFileSync(`${made}.${process.pid}`, JSON.stringify(allDescriptions()))
    fs.renameSync(`${made}.${process.pid}`, made)
  }
  return made
}
