import { ChevronDown, ChevronUp, Ellipsis } from 'lucide-react'
import { memo, useMemo, useState } from 'react'
import { Button } from 'react-aria-components/Button'
import { Collection } from 'react-aria-components/Collection'
import {
  Cell,
  Column,
  Row,
  type SortDescriptor,
  Table,
  TableBody,
  TableHeader,
  TableLoadMoreItem,
} from 'react-aria-components/Table'
import { TableLayout, Virtualizer } from 'react-aria-components/Virtualizer'
import type { ResourceRef } from '#engine/api/object'
import { MarkChip } from '../marks/mark'
import { useCapability } from '../session/capabilities'
import { usePage, useSession } from '../session/owners/contexts'
import type { Page } from '../session/owners/page'
import { useValue } from '../session/sources/hooks'
import { sameSubject } from '../session/subject'
import { select, uiStore } from '../session/view/ui-state'
import { Age } from './age'
import { blindSpotsText } from './blind-spots'
import type { Column as ColumnData, TableName } from './columns'
import { openContextMenu, openMenuAt } from './open-menu'
import { type Row as RowData, sortRows } from './rows'

/**
 * The number of rows passed to the table at first, and added each time the user scrolls to the end.
 */
const PAGE_ROWS = 300

const BY_NAME: SortDescriptor = { column: 'name', direction: 'ascending' }
const NEWEST_FIRST: SortDescriptor = { column: 'time', direction: 'descending' }

const EMPTY_TEXT: { readonly [table in Props['table']]: string } = {
  machines: 'No machines match the filter.',
  pods: 'No pods.',
  services: 'No Services.',
  workloads: 'No workloads.',
  disks: 'No claims or volumes match the filter.',
  relations: 'No object refers to another.',
  requests: 'No requests in the last minute.',
  history: 'No visits or workloads yet.',
  events: 'No events',
  custom: 'No objects of this kind',
}

/** The sentences that follow `EMPTY_TEXT` for a learner. */
const EMPTY_ADVICE: { readonly [table in Props['table']]?: string } = {
  pods: 'Apply an example to create some.',
  services: 'A Service gives pods one stable name and address.',
  workloads: 'A Deployment keeps a number of pods running.',
}

interface Props {
  readonly table: TableName | 'custom' | 'history'
  readonly label: string
  readonly columns: readonly ColumnData[]
  readonly rows: readonly RowData[]
  /** The kinds from which the rows are built. */
  readonly kinds: readonly ResourceRef[]
}

/** A table of one kind of item. Column headers sort it; Enter opens a row's menu. */
export const DataTable = memo(function DataTable({ table, label, columns, rows, kinds }: Props) {
  const page = usePage()
  const access = useValue(useSession().cluster.access)
  const blindSpots = blindSpotsText(access, kinds)
  const advice = useCapability('lessons') ? EMPTY_ADVICE[table] : undefined
  const emptyText = blindSpots
    ? 'Nothing is visible.'
    : [EMPTY_TEXT[table], advice].join(' ').trim()
  const [sort, setSort] = useState(
    table === 'events' || table === 'history' ? NEWEST_FIRST : BY_NAME,
  )
  const [rowLimit, setRowLimit] = useState(PAGE_ROWS)
  const ordered = useMemo(() => {
    const column = columns.findIndex(({ id }) => id === sort.column)
    return sortRows(rows, column, sort.direction === 'descending')
  }, [rows, sort, columns])
  const loadedRows = useMemo(() => ordered.slice(0, rowLimit), [ordered, rowLimit])
  const byId = useMemo(() => new Map(loadedRows.map((row) => [row.id, row])), [loadedRows])
  const selection = uiStore.use((state) => state.selection)
  // Several rows can have the same subject.
  const [chosenId, setChosenId] = useState('')
  const selected = useMemo(
    () =>
      selection &&
      [byId.get(chosenId), ...loadedRows].find((row) => sameSubject(row?.subject, selection)),
    [byId, chosenId, loadedRows, selection],
  )
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: only delegates for its interactive rows
    <div
      className="flex min-h-0 flex-1 flex-col"
      onContextMenu={(event) => openContextMenu(page, event, (id) => byId.get(id)?.subject)}
    >
      {blindSpots && (
        <p
          className="border-b border-line px-3 py-1.5 text-[13px] text-muted"
          data-testid="table-gaps"
        >
          {blindSpots}
        </p>
      )}
      <Virtualizer layout={TableLayout} layoutOptions={{ rowHeight: 32, headingHeight: 32 }}>
        <Table
          aria-label={label}
          selectionMode="single"
          selectionBehavior="replace"
          selectedKeys={selected ? [selected.id] : []}
          onSelectionChange={(keys) => {
            if (keys === 'all') return
            const id = String([...keys][0] ?? '')
            setChosenId(id)
            select(page, byId.get(id)?.subject)
          }}
          sortDescriptor={sort}
          onSortChange={setSort}
          onRowAction={(key) =>
            openMenuAt(page, byId.get(String(key))?.subject, document.activeElement)
          }
          className="tables-list tables-grid"
          data-testid="table"
          data-table={table}
          data-rows={rows.length}
        >
          <TableHeader>
            {columns.map(({ id, title, grow = 1, min = 80 }, index) => (
              <Column
                key={id}
                id={id}
                isRowHeader={index === (table === 'events' ? 2 : 0)}
                allowsSorting
                width={grow === 0 ? min : `${grow}fr`}
                minWidth={min}
                className="tables-head"
              >
                {({ sortDirection }) => (
                  <span className="flex items-center gap-1 in-data-translated:min-w-0">
                    <span className="truncate">{title}</span>
                    {sortDirection === 'ascending' && <ChevronUp size={13} aria-hidden />}
                    {sortDirection === 'descending' && <ChevronDown size={13} aria-hidden />}
                  </span>
                )}
              </Column>
            ))}
            <Column id="actions" width={40} minWidth={40} className="tables-head">
              <span className="sr-only">Actions</span>
            </Column>
          </TableHeader>
          <TableBody
            renderEmptyState={() => <p className="p-6 text-center text-muted">{emptyText}</p>}
          >
            <Collection items={loadedRows}>{(row) => renderRow(page, row)}</Collection>
            <TableLoadMoreItem
              isLoading={false}
              onLoadMore={() => {
                if (rowLimit < rows.length) setRowLimit(rowLimit + PAGE_ROWS)
              }}
            />
          </TableBody>
        </Table>
      </Virtualizer>
    </div>
  )
})

function renderRow(page: Page, { id, subject, cells }: RowData) {
  return (
    <Row id={id} className="option tables-row">
      {cells.map(({ text, isVerbatim, mark, sinceMicros }, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: cells are in fixed column order
        <Cell key={index} className="tables-cell">
          {mark ? (
            <MarkChip mark={mark} />
          ) : sinceMicros !== undefined ? (
            <Age sinceMicros={sinceMicros} />
          ) : (
            <span className="truncate" title={text} translate={isVerbatim ? 'no' : undefined}>
              {text}
            </span>
          )}
        </Cell>
      ))}
      <Cell className="tables-cell">
        {subject && subject.kind !== 'graph' && (
          <Button
            className="btn btn-quiet size-6 shrink-0 px-0"
            aria-label={`Actions for ${cells[0]?.text}`}
            onPress={({ target }) => openMenuAt(page, subject, target)}
          >
            <Ellipsis size={15} aria-hidden />
          </Button>
        )}
      </Cell>
    </Row>
  )
}
