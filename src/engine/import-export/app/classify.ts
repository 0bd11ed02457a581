// Decides what a YAML or JSON file is. A manifest with a syntax error still counts as one if its
// kind is readable, so that its error is shown.

import { fromByteArray, textOf } from '../../std/bytes'
import { decodeText } from '../../std/decode-text'
import { isLfsPointer } from '../../std/git-lfs'
import { joinPath } from '../../std/go-path'
import { parseJson } from '../../std/json'
import { explainOddSpaces } from '../../std/odd-spaces'
import { isPlainObject } from '../../std/plain-object'
import { parseYaml } from '../../std/yaml-text'
import { isComposeText } from './compose'
import { fileBytesMax } from './limits'
import { isKustomization, parentOf } from './paths'

export const lfsReason = 'is only a pointer to Git LFS. Open a clone that has the real file'

export type FileClass =
  | { readonly kind: 'skipped' }
  /** `objects` and `workloads` have the kind and name of each. */
  | {
      readonly kind: 'manifest'
      readonly objects: readonly string[]
      readonly workloads: readonly string[]
    }
  | {
      readonly kind: 'kustomization' | 'component'
      /** The paths in `resources`, `bases`, `components` and `transformers`. */
      readonly resources: readonly string[]
      /** Every string as a path, because many fields can name a file. */
      readonly mentions: readonly string[]
    }
  /** The configuration of kustomize's transformers. Any of its strings may name a file. */
  | { readonly kind: 'transformer'; readonly strings: readonly string[] }
  | { readonly kind: 'helmignore'; readonly text: string }
  /** Looks like a manifest, but has no readable object. `reason` follows the file's name. */
  | { readonly kind: 'broken'; readonly reason: string }
  | { readonly kind: 'compose' | 'link' | 'other' }

/** The API versions and kinds of tools' configuration files, which no API server accepts. */
const toolVersion =
  /^(skaffold|k3d\.io|eksctl\.io|backstage\.io|(kind\.x-k8s|kubeadm\.k8s|audit\.k8s|.*\.config\.k8s)\.io)\//
const toolKind = /^(Config|Kustomization)$/
const workloadKind =
  /^(Deployment|(Stateful|Daemon|Replica)Set|ReplicationController|(Cron)?Job|Pod) /

/** Like kubectl, replaces the bytes of an unknown encoding. Undefined for a binary file. */
export function manifestText(content: Uint8Array): string | undefined {
  const decoded = decodeText(content)
  if ('text' in decoded) return decoded.text
  return content.includes(0) ? undefined : textOf(fromByteArray(content)).replace(/^\ufeff/, '')
}

export function classifyFile(path: string, content: Uint8Array): FileClass {
  const text = manifestText(content)
  if (text === undefined) return { kind: 'broken', reason: "isn't text. Save it as UTF-8" }
  if (isLfsPointer(text)) return { kind: 'broken', reason: lfsReason }
  if (path.endsWith('/.helmignore')) return { kind: 'helmignore', text }
  if (isKustomization(path)) return classifyKustomization(parentOf(path), text)
  const documents = text.split(/^---(?! +\{).*|^--- /m)
  const headers = documents.map(headerOf)
  if (headers.some(({ apiVersion }) => apiVersion === 'builtin'))
    return { kind: 'transformer', strings: stringsIn(documents.map(fieldsOf)) }
  const objects = headers.filter(
    ({ apiVersion, kind, metadata }) =>
      typeof kind === 'string' &&
      (apiVersion ?? metadata) !== undefined &&
      !toolVersion.test(String(apiVersion)) &&
      !(toolKind.test(kind) && !metadata),
  )
  const names = objects.map(
    ({ kind, metadata }) => `${kind} ${isPlainObject(metadata) ? metadata.name : path}`,
  )
  const workloads = names.filter((name) => workloadKind.test(name))
  if (names.length > 0) return { kind: 'manifest', objects: names, workloads }
  if (isComposeText(text)) return { kind: 'compose' }
  const isTool = headers.some(({ apiVersion, kind }) => apiVersion && typeof kind === 'string')
  const reason = isTool ? undefined : documents.map(defectOf).find(Boolean)
  if (!reason) return { kind: 'other' }
  const advice = explainOddSpaces(text)?.slice(0, -1)
  return { kind: 'broken', reason: advice ? `${reason}. ${advice}` : reason }
}

/** Why a document with a manifest's fields isn't one. Undefined if it doesn't resemble one. */
function defectOf(document: string): string | undefined {
  const resembles = (text: string) =>
    new Set(text.match(/\b(apiVersion|kind|metadata|spec)(?=["']?\s*:)/gi)).size >= 2
  if (!resembles(document)) return undefined
  const parsed = parseDocument(document)
  if (!parsed.ok) {
    const isTemplate = /\{[{%]/.test(document) && !/^ ?apiVersion/im.test(document)
    return isTemplate ? undefined : `has a syntax error (${parsed.error})`
  }
  const [first] = [parsed.value].flat()
  // Like kubectl's, the parser stops at a line that is indented less than the first.
  const outerLines = document.match(/^ ?\w+\s*:/gm) ?? []
  const keys = isPlainObject(first) ? `${Object.keys(first).join(':')}:` : String(first)
  if (!resembles([keys, ...outerLines].join(' '))) return undefined
  if (first !== parsed.value) return 'is a list. Separate its objects with ---'
  return 'lacks "kind" or "apiVersion". Check their spelling and indentation'
}

function parseDocument(text: string) {
  const json = parseJson(text, { lengthMax: fileBytesMax })
  return json.ok ? json : parseYaml(text)
}

type Header = { readonly [field in 'apiVersion' | 'kind' | 'metadata']?: unknown }

/** Parses only a document's identifying fields, because a repository can have megabytes of YAML. */
function headerOf(document: string): Header {
  if (!/\bkind["']?\s*:/.test(document)) return {}
  const lines = document.split(/\r?\n/).filter((line) => !/^\s*(#|$)/.test(line))
  if (/^\s*\{(?!\{)/.test(lines[0] ?? '')) return fieldsOf(document)
  const indent = Math.max(0, lines[0]?.search(/\S/) ?? 0)
  const fields = lines
    .map((line) => line.slice(indent))
    .join('\n')
    .split(/\n(?=\S)/)
  const headers = fields.flatMap((field) => {
    const [, key] = /^["']?(apiVersion|kind|metadata)["']?\s*:/.exec(field) ?? []
    return key ? [{ [key]: '', ...fieldsOf(field) }] : []
  })
  return Object.assign({}, ...headers)
}

function fieldsOf(text: string): { readonly [field: string]: unknown } {
  const parsed = parseDocument(text)
  return parsed.ok && isPlainObject(parsed.value) ? parsed.value : {}
}

function classifyKustomization(directory: string, text: string): FileClass {
  const fields = fieldsOf(text)
  // Flux has a kind of the same name, which is applied like any other object.
  if (fields.spec) return { kind: 'manifest', objects: [], workloads: [] }
  const toPath = (value: string) => joinPath(directory, value).replace(/^\.$/, '')
  const transformers = stringsIn(fields.transformers)
  const inline = transformers.map(fieldsOf)
  const paths = transformers.filter((_, index) => !inline[index]?.kind)
  return {
    kind: fields.kind === 'Component' ? 'component' : 'kustomization',
    resources: stringsIn([fields.resources, fields.bases, fields.components, paths]).map(toPath),
    // A generator's file may be written as `KEY=PATH`.
    mentions: stringsIn([fields, inline]).map((value) => toPath(value.replace(/^[^=]*=/, ''))),
  }
}

function stringsIn(value: unknown): readonly string[] {
  if (typeof value === 'string') return [value]
  return typeof value === 'object' && value ? Object.values(value).flatMap(stringsIn) : []
}
