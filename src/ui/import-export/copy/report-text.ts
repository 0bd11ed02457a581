import type { CopyNote, ReplicaComparison } from '#engine/import-export/copy/plan'
import { formatCount } from '#engine/lab/explanations/words'
import type { CopyRecord } from '../../session/runs/copy-record'

/** One sentence that compares the copy's ready replicas with the real cluster's. */
export function replicaSummary(replicas: readonly ReplicaComparison[]): string {
  if (replicas.length === 0) return 'The copy has no workloads.'
  const differing = replicas.filter(({ isSame }) => !isSame).length
  const hasStatus = replicas.some(({ ready }) => ready !== undefined)
  const expected = hasStatus ? 'the real cluster' : 'its manifest'
  if (differing === 0)
    return `Every workload started with as many ready replicas as in ${expected}.`
  const workloads = `${differing} of ${formatCount(replicas.length, 'workload')}`
  return `${workloads} started with a different number of ready replicas.`
}

/** The cells of a workload's row: its name, and its ready replicas in each cluster. */
export function replicaCells(workload: ReplicaComparison): readonly [string, string, string] {
  const { kind, namespace, name, desired, ready, readyInCopy } = workload
  const real = ready === undefined ? 'unknown' : `${ready}/${desired}`
  return [`${kind} ${namespace}/${name}`, real, `${readyInCopy}/${desired}`]
}

/** The whole report as Markdown. */
export function reportMarkdown({ source, report, replicas }: CopyRecord): string {
  const section = (title: string, lines: readonly string[]) =>
    lines.length > 0 ? [`## ${title}`, lines.join('\n')] : []
  const noteLines = (notes: readonly CopyNote[]) =>
    notes.flatMap(({ text, subjects }) => [`- ${text}`, ...subjects.map((each) => `  - ${each}`)])
  const rows = replicas.map((workload) => `| ${replicaCells(workload).join(' | ')} |`)
  const table = ['', '| Workload | Real | Copy |', '| - | - | - |', ...rows]
  const blocks = [
    `# Copy of ${source}`,
    `Namespaces: ${report.namespaces.join(', ') || 'none'}`,
    ...section('Ready replicas', [replicaSummary(replicas), ...(rows.length > 0 ? table : [])]),
    ...section(
      'Copied',
      report.copied.map(({ kind, count }) => `- ${kind}: ${count}`),
    ),
    ...section('Guessed', noteLines(report.guessed)),
    ...section('Left out', noteLines(report.leftOut)),
  ]
  return `${blocks.join('\n\n')}\n`
}
