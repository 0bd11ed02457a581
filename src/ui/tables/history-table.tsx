import { useMemo } from 'react'
import { clockText } from '../base/time'
import { barsOf, useHistory, useIncidents } from '../kinds/activity/history'
import { usageText } from '../kinds/load/usage'
import { responseTimeText } from '../kinds/traffic/traffic'
import { useChartedWorkload } from '../kinds/workloads/charted-workload'
import type { Column } from './columns'
import { DataTable } from './data-table'
import type { Row, RowCell } from './rows'

const ROW_MICROS_MIN = 8_000_000
const TITLES = [
  'Phases',
  'Succeeded',
  'Failed',
  'Mean latency',
  'Ready pods',
  'Wanted pods',
  'CPU',
  'Memory',
]
const COLUMNS: readonly Column[] = [
  { id: 'time', title: 'From', grow: 0, min: 90 },
  ...TITLES.map((title, index) => ({ id: title, title, min: index === 0 ? 190 : 104 })),
]

const cellOf = (sort: number | undefined, format: (value: number) => string = String): RowCell =>
  sort === undefined ? { text: '–', sort: -1 } : { text: format(sort), sort }

/** The numbers of the enlarged timeline. */
export function HistoryTable() {
  const workload = useChartedWorkload()
  const [history, incidents] = [useHistory(workload?.id), useIncidents()]
  const rows = useMemo((): readonly Row[] => {
    if (!history) return []
    const { bars, barMicros } = barsOf(history, ROW_MICROS_MIN)
    const starts = new Set([...bars, ...history.samples].map(({ at }) => at - (at % barMicros)))
    return [...starts].map((start) => {
      const end = start + barMicros
      const bar = bars.find(({ at }) => at === start)
      const sample = history.samples.findLast(({ at }) => at < end)
      const phases = incidents?.phases.filter(({ from, to = end }) => from < end && to > start)
      const cells = [
        cellOf(start, (time) => clockText(time, 0)),
        { text: phases?.map(({ label }) => label).join(', ') || '–' },
        cellOf(bar?.succeeded),
        cellOf(bar?.failed),
        cellOf(bar?.latencyMicros, responseTimeText),
        cellOf(sample?.ready),
        cellOf(sample?.wanted),
        cellOf(sample?.cpuMillis, (value) => usageText('cpu', value)),
        cellOf(sample?.memoryBytes, (value) => usageText('memory', value)),
      ]
      return { id: String(start), cells }
    })
  }, [history, incidents])
  const label = `Visits${workload ? `, and the pods of ${workload.name}` : ''}`
  return (
    <>
      <p className="px-3 py-1 text-[13px] text-muted">{label}</p>
      <DataTable table="history" label={label} columns={COLUMNS} rows={rows} kinds={[]} />
    </>
  )
}
