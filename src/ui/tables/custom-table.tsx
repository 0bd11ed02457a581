import { useCallback, useEffect, useMemo, useState } from 'react'
import { objectMatcher } from '../kinds/cluster/matcher'
import { printerOf } from '../kinds/others/custom-resource'
import {
  type CustomKindInfo,
  customKindFor,
  pathOf,
  subjectOf,
} from '../session/objects/object-path'
import { useSession } from '../session/owners/contexts'
import type { Session } from '../session/owners/session'
import type { Column } from './columns'
import { DataTable } from './data-table'
import { isShown, type Row, type RowCell, type TableOptions } from './rows'
import { useThrottled } from './use-throttled'

interface Props {
  readonly kinds: readonly CustomKindInfo[]
  readonly options: TableOptions
}

/** The objects of one custom kind with the columns of `kubectl get`, and a choice of the kind. */
export function CustomTable({ kinds, options }: Props) {
  const session = useSession()
  const [chosen, setChosen] = useState<string>()
  const kind = kinds.find((one) => nameOf(one) === chosen) ?? (kinds[0] as CustomKindInfo)
  useEffect(() => session.cluster.reflectors.load?.(kind), [session, kind])
  const columns = useMemo(() => columnsOf(kind), [kind])
  const rowKinds = useMemo(() => [kind], [kind])
  const rows = useThrottled(
    useMemo(() => [session.cluster.customObjects, session.lab], [session]),
    useCallback(() => customRows(session, kind, options), [session, kind, options]),
  )
  return (
    <>
      <label className="flex items-center gap-2 border-b border-line px-3 py-1.5 text-[13px]">
        <span className="text-muted">Kind</span>
        <select
          className="min-w-0 field h-auto px-1.5 py-0.5"
          value={nameOf(kind)}
          onChange={({ target }) => setChosen(target.value)}
        >
          {kinds.map((one) => (
            <option key={nameOf(one)} value={nameOf(one)}>
              {one.kind} ({one.group}/{one.version})
            </option>
          ))}
        </select>
      </label>
      <DataTable
        key={`${nameOf(kind)} ${kind.definition.metadata.generation}`}
        table="custom"
        label={nameOf(kind)}
        columns={columns}
        rows={rows}
        kinds={rowKinds}
      />
    </>
  )
}

function nameOf({ resource, group }: CustomKindInfo): string {
  return `${resource}.${group}`
}

/** Returns the positions of the printer's columns that `kubectl get` shows after the name. */
function shownIndexes(kind: CustomKindInfo): readonly number[] {
  return printerOf(kind).columns.flatMap(({ priority }, index) =>
    index > 0 && priority === 0 ? index : [],
  )
}

function columnsOf(kind: CustomKindInfo): readonly Column[] {
  const { columns } = printerOf(kind)
  return [
    { id: 'name', title: kind.kind, grow: 2, min: 140 },
    ...(kind.namespaced ? [{ id: 'namespace', title: 'Namespace', min: 100 }] : []),
    ...shownIndexes(kind).map((index) => ({ id: `${index}`, title: columns[index]?.name ?? '' })),
  ]
}

function customRows(session: Session, kind: CustomKindInfo, options: TableOptions): readonly Row[] {
  const { time = 0, epochMs = 0 } = session.lab.get() ?? {}
  const printer = printerOf(kind)
  const indexes = shownIndexes(kind)
  const matches = objectMatcher(options.filter)
  const isOfKind = (other: CustomKindInfo | undefined) => other && nameOf(other) === nameOf(kind)
  return session.cluster.customObjects
    .all()
    .filter((object) => isOfKind(customKindFor(object)))
    .filter((object) => isShown(object, options) && matches(object, kind.kind))
    .map((object) => {
      const { name, namespace } = object.metadata
      const printed = printer.cells(object, epochMs * 1000 + time)
      const cells = indexes.map((index): RowCell => {
        const value = printed[index]
        return { text: String(value ?? '–'), ...(typeof value === 'number' && { sort: value }) }
      })
      return {
        id: pathOf(object),
        subject: subjectOf(object),
        cells: [{ text: name }, ...(kind.namespaced ? [{ text: namespace }] : []), ...cells],
      }
    })
}
