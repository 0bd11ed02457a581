// Arranges all experiments in three small tables.
import { groupBy } from '#engine/std/group-by'
import { compareNaturally } from '#engine/std/natural-order'
import type { ExperimentKind, Report, ReportRow } from '../report'
import { uncheckedIn } from './report-text'
import { isSerious } from './spot-text'

/** The table and the column of each kind, in the order of the grid. */
const places: { readonly [kind in ExperimentKind]: readonly [string, string] } = {
  'delete-pod': ['Workload', 'pod deleted'],
  rollout: ['Workload', 'rollout'],
  'bad-image': ['Workload', 'bad image'],
  'power-off': ['Machine', 'loses power'],
  zone: ['Machine', 'loses power'],
  drain: ['Machine', 'drained'],
  upgrade: ['Cluster', 'upgrade'],
  leader: ['Cluster', 'leader lost'],
  quorum: ['Cluster', 'quorum lost'],
}

const meanings: { readonly [text: string]: string | undefined } = {
  '✓': 'no harm was measured',
  'data?': "the data wasn't checked",
  down: 'no other node can run the pods',
  errors: 'visits failed, as in any app on this cluster',
  'dead pod': 'a dead pod stayed in its Service for a while',
}

/** Explains the cells that the grid has. */
export function gridLegend(report: Report): string {
  const texts = report.rows.map((row) => cellOf(row, report).text)
  const used = Object.keys(meanings).filter((text) => texts.includes(text))
  return [
    'A number names a weak spot.',
    ...used.map((text) => `“${text}”: ${meanings[text]}.`),
  ].join(' ')
}

export interface GridCell {
  readonly row: ReportRow
  readonly state: 'waiting' | 'unknown' | 'survives' | 'common' | 'suffers' | 'fails'
  readonly text: string
  /** The numbers of the weak spots that it found. Undefined if there are none. */
  readonly numbers?: readonly number[]
}

function cellOf(row: ReportRow, report: Report): GridCell {
  const { weakSpots, phase } = report
  const { experiment, outcome, error } = row
  const cell = (state: GridCell['state'], text: string) => ({ row, state, text })
  if (!outcome)
    return !error && phase === 'experiments' ? cell('waiting', '…') : cell('unknown', 'no result')
  const spots = weakSpots.filter(({ evidence }) =>
    evidence.some((one) => one.experiment.id === experiment.id),
  )
  const numbers = spots.map((spot) => weakSpots.indexOf(spot) + 1)
  if (spots[0])
    return { ...cell(spots.some(isSerious) ? 'fails' : 'suffers', numbers.join(', ')), numbers }
  if (!outcome.finished) return cell('common', 'blocked')
  if (experiment.losesOnlyNode && outcome.common[0]) return cell('common', 'down')
  if (outcome.failed > 0) return cell('common', 'errors')
  if (outcome.slow > 0) return cell('common', 'slow')
  if (outcome.common.length > 0) return cell('common', 'dead pod')
  const isUnchecked = uncheckedIn(report).some(({ id }) => experiment.workloads.includes(id))
  if (outcome.unreadData.length > 0 || (isUnchecked && experiment.kind !== 'bad-image'))
    return cell('unknown', 'data?')
  const isEmpty = places[experiment.kind][0] === 'Machine' && experiment.workloads.length === 0
  return isEmpty ? cell('unknown', 'no pods') : cell('survives', '✓')
}

/** A cell is undefined if its experiment isn't in the report. */
export function gridOf(report: Report) {
  const kinds = Object.keys(places)
  const indexOf = ({ experiment }: ReportRow) => kinds.indexOf(experiment.kind)
  const columnOf = ({ experiment }: ReportRow) => places[experiment.kind][1]
  const sorted = report.rows.toSorted((a, b) => indexOf(a) - indexOf(b))
  return [...groupBy(sorted, ({ experiment }) => places[experiment.kind][0])].map(([name, all]) => {
    const columns = [...new Set(all.map(columnOf))]
    const lines = [...groupBy(all, ({ experiment }) => experiment.subject)]
      .sort(([a], [b]) => compareNaturally(a, b))
      .map(([subject, own]) => ({
        subject,
        cells: columns
          .map((column) => own.find((row) => columnOf(row) === column))
          .map((row) => row && cellOf(row, report)),
      }))
    return { name, columns, lines }
  })
}
