import { customPrinter } from '#engine/api/custom-resources/columns'
import type { KubeObject } from '#engine/api/object'
import type { Printer } from '#engine/api/tables/column'
import {
  type CustomKindInfo,
  customKindFor,
  subjectOfPath,
} from '../../session/objects/object-path'
import type { Kind } from '../kind'
import { genericKind } from './generic-kind'

/** The number of printer columns that a chip or a card has room for. */
const SUMMARY_COLUMNS_MAX = 2

/** Returns the printer of a custom kind's `additionalPrinterColumns`, as `kubectl get` uses it. */
export function printerOf({ definition, version }: CustomKindInfo): Printer {
  const served = definition.spec.versions.find(({ name }) => name === version)
  return customPrinter(served?.additionalPrinterColumns)
}

/** Returns a CRD's plural with the capitals of its kind: `Octopi` for `Octopus` and `octopi`. */
export function pluralKind({ kind, resource }: CustomKindInfo): string {
  let shared = 0
  while (shared < kind.length && kind[shared]?.toLowerCase() === resource[shared]) shared++
  return kind.slice(0, shared) + resource.slice(shared)
}

/** Returns an object's printer columns that have a value, without its name and its dates. */
function printedFields(object: KubeObject): readonly { label: string; text: string }[] {
  const kind = customKindFor(object)
  if (!kind) return []
  const printer = printerOf(kind)
  const cells = printer.cells(object, 0)
  return printer.columns.flatMap(({ name, type }, index) =>
    index === 0 || type === 'date' || cells[index] === null
      ? []
      : { label: name, text: String(cells[index]) },
  )
}

function summaryOf(object: KubeObject): string {
  return printedFields(object)
    .slice(0, SUMMARY_COLUMNS_MAX)
    .map(({ label, text }) => `${label} ${text}`)
    .join(', ')
}

/** An object of a kind that a CustomResourceDefinition defines. */
export const customResource = {
  status(object) {
    const status = genericKind.status(object)
    if (status.word !== 'Stored') return status
    const hasStatus = (object as { readonly status?: unknown }).status !== undefined
    const sentence = hasStatus
      ? 'Its status has no conditions and no phase.'
      : 'It has no status. A custom resource is only data until a controller acts on it.'
    return { ...status, sentence }
  },
  summary: (object) =>
    (genericKind.status(object).word === 'Stored' && summaryOf(object)) || undefined,
  details(object) {
    const name = customKindFor(object)?.definition.metadata.name ?? ''
    const key = `/apis/apiextensions.k8s.io/v1/customresourcedefinitions/${name}`
    const definedBy = { label: 'Defined by', text: name, subject: subjectOfPath(key) }
    return { title: 'Custom resource', facts: [...printedFields(object), definedBy] }
  },
} satisfies Kind
