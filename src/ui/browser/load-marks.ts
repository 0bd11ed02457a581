import { splitKey } from '#engine/api/object'
import { distinctName, indexNames } from '#engine/lab/explanations/distinct-names'
import { shortenPodNames } from '#engine/lab/explanations/pod-names'
import { hasFailed, type PageLoad, type Responder } from '#engine/lab/traffic/browser'

const SUFFIX_LENGTH_MIN = 2

export interface LoadMark {
  readonly id: number
  readonly text: string
  readonly tone: 'failed' | 'earlier' | 'latest'
  /** The `namespace/name` of the workload that responded. Undefined if none did. */
  readonly workload?: string
  /** What the mark stands for, such as `web, revision 2`. */
  readonly label: string
  /** What `text` identifies. Undefined for a sign, or a workload's letter. */
  readonly heading?: 'Pod' | 'Revision'
}

/** Returns a pod's ordinal, or as much of its name's suffix as tells it from the others. */
function podText(pod: string, all: readonly string[]): string {
  const start = pod.lastIndexOf('-') + 1
  let end = /-\d{1,4}$/.test(pod) ? pod.length : start + SUFFIX_LENGTH_MIN
  while (end < pod.length && all.some((one) => one !== pod && one.startsWith(pod.slice(0, end))))
    end++
  return pod.slice(start, end)
}

/**
 * Returns a mark for each load. It identifies the pod, or the revision if several responded. Several
 * workloads get a letter each, because a canary's revisions count from 1 too.
 */
export function loadMarks(loads: readonly PageLoad[]): readonly LoadMark[] {
  const responders = loads.flatMap((load) => (hasFailed(load) ? [] : (load.responder ?? [])))
  const placeOf = ({ pod, workload }: Responder) => ({ ...splitKey(pod), name: workload })
  const index = indexNames(responders.map(placeOf))
  const nameOf = (responder: Responder) => distinctName(placeOf(responder), index)
  const workloads = [...new Set(responders.map(nameOf))].sort()
  const latest = Math.max(...responders.map(({ revision = 0 }) => revision))
  const hasRevisions = responders.some(({ revision = latest }) => revision < latest)
  const pods = responders.map(({ pod }) => splitKey(pod).name)
  const markOf = (load: PageLoad): LoadMark => {
    const { id, status, responder } = load
    if (hasFailed(load)) return { id, text: '×', tone: 'failed', label: `failed with ${status}` }
    if (!responder) return { id, text: '✓', tone: 'latest', label: `status ${status}` }
    const [workload, { revision = 0 }] = [nameOf(responder), responder]
    if (workloads.length > 1) {
      const text = String.fromCharCode('A'.charCodeAt(0) + workloads.indexOf(workload))
      return { id, text, tone: 'latest', label: workload }
    }
    const { name } = splitKey(responder.pod)
    const tone = revision < latest ? 'earlier' : 'latest'
    const isNumbered = hasRevisions && revision > 0
    const label = isNumbered ? `${workload}, revision ${revision}` : shortenPodNames(name)
    if (isNumbered) return { id, text: `${revision}`, tone, label, heading: 'Revision' }
    if (hasRevisions || name === workload) return { id, text: '✓', tone, label }
    return { id, text: podText(name, pods), tone, label, heading: 'Pod' }
  }
  return loads.map((load) => {
    const { pod = '', workload } = load.responder ?? {}
    return workload
      ? { ...markOf(load), workload: `${splitKey(pod).namespace}/${workload}` }
      : markOf(load)
  })
}

/** Returns one mark of each kind, with the number of loads that have it. */
export function countMarks(marks: readonly LoadMark[]): readonly (LoadMark & { count: number })[] {
  return [...new Map(marks.map((mark) => [mark.label, mark])).values()]
    .map((mark) => ({ ...mark, count: marks.filter(({ label }) => label === mark.label).length }))
    .sort((a, b) => (a.text < b.text ? -1 : 1))
}
