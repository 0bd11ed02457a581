// The fallback table of `kubectl get`, like the default columns of `HumanReadablePrinter` in
// k8s.io/cli-runtime.

import type { KubeObject } from '../../../../api/object'
import { age, NAME, text } from '../../../../api/tables/column'
import type { Table } from '../../../../api/tables/table'
import type { Micros } from '../../../../sim/time'

const columns = [NAME, text('Age', '')]

/**
 * Returns a Table response unchanged. Converts any other response, as with `--server-print=false`,
 * into a table of names and ages.
 */
export function toTable(response: Table | KubeObject, now: Micros): Table {
  if (response.kind === 'Table') return response as Table
  const { items = [response as KubeObject] } = response as { items?: readonly KubeObject[] }
  return {
    kind: 'Table',
    apiVersion: 'meta.k8s.io/v1',
    metadata: {},
    columnDefinitions: columns,
    rows: items.map((object) => ({ cells: [object.metadata.name, age(object, now)], object })),
  }
}
