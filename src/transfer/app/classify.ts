// Decides what a YAML or JSON file is. A manifest with a syntax error still counts as one, so that
// its error is shown.
import { joinPath } from '../../std/go-path'
import { isPlainObject } from '../../std/plain-object'
import { parseYaml } from '../../std/yaml-text'
import { isComposeText } from './compose'
import { isKustomization, parentOf } from './paths'

export type FileClass =
  /** `workloads` has the kind and name of each. */
  | { readonly kind: 'manifest'; readonly workloads: readonly string[] }
  | {
      readonly kind: 'kustomization' | 'component'
      /** The paths in `resources`, `bases` and `components`. */
      readonly resources: readonly string[]
      /** Every string as a path, because many fields can name a file. */
      readonly mentions: readonly string[]
    }
  | { readonly kind: 'compose' | 'other' }

/** The API versions and kinds of tools' configuration files, which no API server accepts. */
const toolVersion =
  /^(skaffold|k3d\.io|eksctl\.io|backstage\.io|(kind\.x-k8s|kubeadm\.k8s|audit\.k8s|.*\.config\.k8s)\.io)\//
const toolKind = /^(Config|Kustomization)$/
const workloadKind =
  /^(Deployment|(Stateful|Daemon|Replica)Set|ReplicationController|(Cron)?Job|Pod)$/

export function classifyFile(path: string, text: string): FileClass {
  if (isKustomization(path)) return classifyKustomization(parentOf(path), text)
  const headers = text.split(/^---.*/m).map(headerOf)
  const objects = headers.filter(
    ({ apiVersion, kind, metadata }) =>
      typeof kind === 'string' &&
      (apiVersion ?? metadata) !== undefined &&
      !toolVersion.test(String(apiVersion)) &&
      !(toolKind.test(kind) && !metadata),
  )
  if (objects.length === 0) return { kind: isComposeText(text) ? 'compose' : 'other' }
  const workloads = objects
    .filter(({ kind }) => workloadKind.test(String(kind)))
    .map(({ kind, metadata }) => `${kind} ${isPlainObject(metadata) ? metadata.name : path}`)
  return { kind: 'manifest', workloads }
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
  const parsed = parseYaml(text)
  return parsed.ok && isPlainObject(parsed.value) ? parsed.value : {}
}

function classifyKustomization(directory: string, text: string): FileClass {
  const fields = fieldsOf(text)
  // Flux has a kind of the same name, which is applied like any other object.
  if (fields.spec) return { kind: 'manifest', workloads: [] }
  const toPath = (value: string) => joinPath(directory, value).replace(/^\.$/, '')
  return {
    kind: fields.kind === 'Component' ? 'component' : 'kustomization',
    resources: stringsIn([fields.resources, fields.bases, fields.components]).map(toPath),
    // A generator's file may be written as `KEY=PATH`.
    mentions: stringsIn(fields).map((value) => toPath(value.replace(/^[^=]*=/, ''))),
  }
}

function stringsIn(value: unknown): readonly string[] {
  if (typeof value === 'string') return [value]
  return typeof value === 'object' && value ? Object.values(value).flatMap(stringsIn) : []
}
