import type { PageLoad } from '../../lab/traffic/browser'

export interface LoadMark {
  readonly id: number
  readonly text: string
  readonly tone: 'failed' | 'earlier' | 'latest'
  /** What the mark stands for, such as `web, revision 2`. */
  readonly label: string
}

export const hasFailed = ({ status }: PageLoad): boolean =>
  typeof status === 'string' || status >= 400

/**
 * Returns a mark for each load. It has the revision's number, or a letter for each workload if several
 * responded, because a canary's revisions count from 1 too.
 */
export function loadMarks(loads: readonly PageLoad[]): readonly LoadMark[] {
  const responders = loads.flatMap((load) => (hasFailed(load) ? [] : (load.responder ?? [])))
  const workloads = [...new Set(responders.map(({ workload }) => workload))].sort()
  const latest = Math.max(...responders.map(({ revision = 0 }) => revision))
  return loads.map((load): LoadMark => {
    const { id, status, responder } = load
    if (hasFailed(load)) return { id, text: '×', tone: 'failed', label: `failed with ${status}` }
    if (!responder) return { id, text: '✓', tone: 'latest', label: `status ${status}` }
    const { workload, revision = 0 } = responder
    if (workloads.length > 1) {
      const index = workloads.indexOf(workload)
      const text = String.fromCharCode('A'.charCodeAt(0) + index)
      return { id, text, tone: index % 2 ? 'latest' : 'earlier', label: workload }
    }
    const label = revision ? `${workload}, revision ${revision}` : workload
    return { id, text: `${revision || '✓'}`, tone: revision < latest ? 'earlier' : 'latest', label }
  })
}

/** Returns one mark of each kind, with the number of loads that have it. */
export function countMarks(marks: readonly LoadMark[]): readonly (LoadMark & { count: number })[] {
  return [...new Map(marks.map((mark) => [mark.label, mark])).values()]
    .map((mark) => ({ ...mark, count: marks.filter(({ label }) => label === mark.label).length }))
    .sort((a, b) => (a.text < b.text ? -1 : 1))
}
