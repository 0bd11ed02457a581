// Turns a write into the kubectl commands that the page runs, and into the text that the user copies.
import { findResource } from '#engine/api/machinery/discovery'
import type { KubeObject } from '#engine/api/object'
import type { Attachment } from '#engine/lab/host/attachment'
import { formatCommandLine } from '#engine/std/command-line'
import { customKindFor, pluralOf } from '../../session/objects/object-path'
import type { ReviewedObject, ReviewedWrite } from './write'

/** One kubectl command of a write. */
export interface ReviewedCommand {
  readonly args: readonly string[]
  /** The input for `-f -`. Undefined if the command reads none. */
  readonly stdin?: string | undefined
  /** The index of the step's first object among those of the manifest. */
  readonly firstIndex: number
}

/** The namespace that a manifest's object names. Undefined if it names none. */
export function namedNamespace(object: object): string | undefined {
  const namespace = (object as Partial<KubeObject>).metadata?.namespace
  return typeof namespace === 'string' && namespace !== '' ? namespace : undefined
}

/** Whether an object's kind is known to have no namespace. */
export function isClusterScoped(object: object): boolean {
  const { apiVersion, kind } = object as Partial<KubeObject>
  if (typeof apiVersion !== 'string' || typeof kind !== 'string') return false
  const [version = '', group = ''] = apiVersion.split('/').reverse()
  const resource =
    customKindFor({ apiVersion, kind }) ?? findResource(group, version, pluralOf(kind))
  return resource?.namespaced === false
}

/** Consecutive documents of a manifest that one command can take. */
interface DocumentGroup {
  readonly firstIndex: number
  readonly firstLine: number
  lastLine: number
  readonly namespaces: Set<string>
}

/**
 * kubectl refuses an object whose namespace differs from `-n`, so a manifest takes one command for
 * each run of documents with the same namespace. Only a List that spans namespaces gets no `-n`.
 */
export function stepsOf(
  { args, manifest, stdin }: ReviewedWrite,
  defaultNamespace: string,
): readonly ReviewedCommand[] {
  if (!manifest) return [{ args, stdin, firstIndex: 0 }]
  const lines = manifest.text.split('\n')
  return groupByNamespace(manifest.objects, defaultNamespace).map((group) => {
    const [namespace = defaultNamespace, ...others] = group.namespaces
    return {
      args: others.length > 0 ? args : [...args, '-n', namespace],
      stdin: `${lines.slice(group.firstLine - 1, group.lastLine).join('\n')}\n`,
      firstIndex: group.firstIndex,
    }
  })
}

function groupByNamespace(
  objects: readonly ReviewedObject[],
  defaultNamespace: string,
): readonly DocumentGroup[] {
  const groups: DocumentGroup[] = []
  for (const [index, { value, lines }] of objects.entries()) {
    const namespace = isClusterScoped(value)
      ? undefined
      : (namedNamespace(value) ?? defaultNamespace)
    let group = groups.at(-1)
    const fits = ({ namespaces, lastLine }: DocumentGroup) =>
      !namespace || namespaces.size === 0 || namespaces.has(namespace) || lines.first <= lastLine
    if (!group || !fits(group)) {
      group = { firstIndex: index, firstLine: lines.first, lastLine: 0, namespaces: new Set() }
      groups.push(group)
    }
    group.lastLine = lines.last
    if (namespace) group.namespaces.add(namespace)
  }
  return groups
}

/** Formats the steps for a POSIX shell. Input goes in a here-document, in which nothing expands. */
export function scriptOf(
  steps: readonly ReviewedCommand[],
  { context, kubeconfig }: Attachment,
): string {
  const target = [...(kubeconfig ? ['--kubeconfig', kubeconfig] : []), '--context', context]
  const commands = steps.map(({ args, stdin }) => {
    const line = formatCommandLine(['kubectl', ...target, ...args])
    if (stdin === undefined) return line
    let delimiter = 'EOF'
    for (let number = 2; stdin.includes(delimiter); number++) delimiter = `EOF_${number}`
    return `${line} <<'${delimiter}'\n${stdin}${delimiter}`
  })
  return commands.join('\n')
}

/** Whether a terminal could take part of a pasted script for keystrokes, such as Ctrl+C or Escape. */
export const hasControlCharacters = (script: string): boolean => /[^\P{Cc}\t\n\r]/u.test(script)
