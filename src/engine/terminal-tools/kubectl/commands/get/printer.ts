// Selects the printer for `kubectl get -o`. Mirrors `PrintFlags.ToPrinter` in
// k8s.io/kubectl/pkg/cmd/get.

import type { KubeObject } from '../../../../api/object'
import type { Task } from '../../../../sim/task'
import { sortKeys } from '../../../../std/go-text'
import type { Call } from '../../call'
import { type CustomColumn, customCells, customColumnsOf } from '../../printers/custom-columns'
import { formatOf, isWatchEvent, outputOf, printFormatted } from '../../printers/output-format'
import { objectName, omitManagedFields, unknownFormat } from '../../printers/print-objects'
import { TabWriter } from '../../printers/tab-writer'

type Print = (object: KubeObject) => Task<unknown>

/** The output formats that `kubectl get` supports in addition to the common ones. */
const getOnlyFormats = ['custom-columns', 'custom-columns-file', 'wide']

/** Returns a function that prints an object, a list or a watch event in the `-o` format. */
export function printerOf(call: Call): Print {
  const output = outputOf(call)
  if (output === 'name') return (object) => call.print(itemsOf(object).map(nameLine).join(''))
  const columns = customColumnsOf(call)
  if (columns) return columnPrinter(call, columns)
  const format = formatOf(call)
  if (!format) throw unknownFormat(output, getOnlyFormats)
  const hidesManagedFields = /^(json|k?yaml)$/.test(output)
  let isFirst = true
  return (object) => {
    const printable = hidesManagedFields ? withoutManagedFields(call, object) : object
    const wasFirst = isFirst
    isFirst = false
    return printFormatted(
      call,
      format,
      isWatchEvent(object) ? object : sortKeys(printable),
      wasFirst,
    )
  }
}

function columnPrinter(call: Call, columns: readonly CustomColumn[]): Print {
  const writer = new TabWriter()
  let heading = call.flags.is('no-headers') ? [] : [columns.map((column) => column.heading)]
  return function* print(object) {
    const lines = heading
    heading = []
    try {
      for (const item of itemsOf(object)) lines.push(customCells(columns, item))
    } finally {
      yield* call.print(writer.text(lines))
    }
  }
}

const nameLine = (object: KubeObject) =>
  `${objectName(isWatchEvent(object) ? object.object : object)}\n`

const itemsOf = (object: KubeObject): readonly KubeObject[] =>
  (object as { items?: readonly KubeObject[] }).items ?? [object]

function withoutManagedFields(call: Call, object: KubeObject): KubeObject {
  const { items } = object as { items?: readonly KubeObject[] }
  if (!items) return omitManagedFields(call, object)
  return { ...object, items: items.map((item) => omitManagedFields(call, item)) } as KubeObject
}
