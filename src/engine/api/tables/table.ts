// Converts objects to a Table for `kubectl get`: the API server's `TableConvertor`.

import { toPartialObjectMetadata } from '../machinery/partial-metadata'
import type { KubeObject } from '../object'
import { ADMISSION_PRINTERS } from './admission'
import { AUTOSCALING_PRINTERS } from './autoscaling'
import { CLUSTER_PRINTERS } from './cluster'
import { NAME, type Printer, type TableCell, type TableColumn } from './column'
import { CORE_PRINTERS } from './core'
import { DEVICE_PRINTERS } from './devices'
import { GATEWAY_PRINTERS } from './gateway'
import { POD_PRINTER } from './pod'
import { POLICY_PRINTERS } from './policy'
import { STORAGE_PRINTERS } from './storage'
import { WORKLOAD_PRINTERS } from './workloads'

/**
 * How much of its object a table row includes besides the cells. The API server's default is
 * `Metadata`.
 */
export type IncludeObject = 'None' | 'Metadata' | 'Object'

export interface TableRow {
  readonly cells: readonly TableCell[]
  readonly conditions?: readonly {
    readonly type: string
    readonly status: string
    readonly reason?: string
    readonly message?: string
  }[]
  readonly object?: unknown
}

/** A `meta.k8s.io/v1` Table. */
export interface Table {
  readonly kind: 'Table'
  readonly apiVersion: 'meta.k8s.io/v1'
  readonly metadata: {
    readonly resourceVersion?: string
    readonly continue?: string
    readonly remainingItemCount?: number
  }
  readonly columnDefinitions: readonly TableColumn[] | null
  readonly rows: readonly TableRow[] | null
}

/** The table printers, by `group/Kind`. */
const PRINTERS: { readonly [kind: string]: Printer } = {
  '/Pod': POD_PRINTER,
  ...ADMISSION_PRINTERS,
  ...CLUSTER_PRINTERS,
  ...CORE_PRINTERS,
  ...DEVICE_PRINTERS,
  ...GATEWAY_PRINTERS,
  ...WORKLOAD_PRINTERS,
  ...AUTOSCALING_PRINTERS,
  ...POLICY_PRINTERS,
  ...STORAGE_PRINTERS,
}

/** The printer for kinds without their own columns: name and creation time. */
const DEFAULT_PRINTER: Printer = {
  columns: [
    NAME,
    {
      name: 'Created At',
      type: 'date',
      format: '',
      description: 'When the object was created, by the clock of the server.',
      priority: 0,
    },
  ],
  cells: (object) => [object.metadata.name, object.metadata.creationTimestamp ?? null],
}

export interface TableRequest {
  readonly group: string
  readonly kind: string
  /** The columns of a custom resource. Undefined selects those of the built-in kind. */
  readonly printer?: Printer | undefined
  readonly objects: readonly KubeObject[]
  /** The table's metadata, taken from the list or from the single object. */
  readonly metadata: Table['metadata']
  /** The time at which ages are computed, in microseconds since 1970. */
  readonly now: number
  readonly includeObject?: IncludeObject
  /** Omits the column definitions, as in every watch event after the first. */
  readonly omitColumns?: boolean
}

/** Builds the Table for objects of one kind. Wide columns are always included, with priority 1. */
export function tableOf(request: TableRequest): Table {
  const printer = request.printer ?? PRINTERS[`${request.group}/${request.kind}`] ?? DEFAULT_PRINTER
  const { objects, now } = request
  const include = request.includeObject ?? 'Metadata'
  const rows = objects.map((object): TableRow => {
    const conditions = printer.conditions?.(object)
    return {
      cells: printer.cells(object, now),
      ...(conditions === undefined ? undefined : { conditions }),
      ...(include === 'None'
        ? undefined
        : { object: include === 'Object' ? object : toPartialObjectMetadata(object) }),
    }
  })
  return {
    kind: 'Table',
    apiVersion: 'meta.k8s.io/v1',
    metadata: request.metadata,
    columnDefinitions: request.omitColumns === true ? null : printer.columns,
    rows: rows.length === 0 && printer === DEFAULT_PRINTER ? null : rows,
  }
}
