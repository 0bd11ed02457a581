import type { KubeObject } from '../../../api/object'
import { nameOf } from '../../../client/discovery'
import type { Task } from '../../../sim/task'
import { compareText, sortKeys } from '../../../std/go-text'
import { CliFailure } from '../../cobra/failure'
import type { Call } from '../call'
import { dryRunOf } from '../writing/dry-run'
import {
  formatNames,
  formatOf,
  type ObjectFormatter,
  outputOf,
  printFormatted,
} from './output-format'
import { typedOrder } from './typed-order'

export interface PrintOptions {
  /**
   * The verb in the status line that is printed without `-o`: `created` gives `pod/web created`.
   */
  readonly operation: string
  /**
   * Whether the real kubectl holds these objects as Go structs, as `create deployment` does. JSON
   * keys then follow the struct's order (`kind`, `apiVersion`, `metadata`, `spec`) instead of being
   * sorted.
   */
  readonly isBuilt?: boolean
}

/**
 * Prints a command's results according to `-o`: the objects themselves, or a status line such as
 * `deployment.apps/web created (dry run)`, like cli-runtime's `NamePrinter`. Use one printer for
 * all objects of a command, so that YAML documents are separated by `---`.
 */
export class ObjectPrinter {
  readonly #call: Call
  readonly #options: PrintOptions
  readonly #format: ObjectFormatter | undefined
  #isFirst = true

  constructor(call: Call, options: PrintOptions) {
    this.#call = call
    this.#options = options
    const output = outputOf(call)
    this.#format = output === '' || output === 'name' ? undefined : formatOf(call)
    if (output !== '' && output !== 'name' && !this.#format) throw unknownFormat(output)
  }

  *print(object: KubeObject, operation = this.#options.operation): Task<void> {
    const output = outputOf(this.#call)
    if (this.#format) {
      const visible = omitManagedFields(this.#call, object)
      const ordered = this.#options.isBuilt ? typedOrder(visible) : sortKeys(visible)
      yield* printFormatted(this.#call, this.#format, ordered, this.#isFirst)
      this.#isFirst = false
    } else {
      const suffix = output === 'name' ? '' : ` ${operation}${dryRunNote(this.#call)}`
      yield* this.#call.print(`${objectName(object)}${suffix}\n`)
    }
  }
}

export function* printObjects(
  call: Call,
  objects: readonly KubeObject[],
  options: PrintOptions,
): Task<void> {
  const printer = new ObjectPrinter(call, options)
  for (const object of objects) yield* printer.print(object)
}

/** Formats an object's name as `-o name` does: `pod/web`, `deployment.apps/web`. */
export function objectName({ apiVersion = '', kind = '', metadata }: KubeObject): string {
  const group = apiVersion.includes('/') ? (apiVersion.split('/')[0] as string) : ''
  return nameOf({ group, version: '', resource: '', kind, namespaced: true }, metadata.name)
}

/**
 * Removes `managedFields` from an object, or from each item of a List, unless
 * `--show-managed-fields` is set. cli-runtime's `OmitManagedFieldsPrinter`.
 */
export function omitManagedFields<T extends KubeObject>(call: Call, object: T): T {
  if (call.flags.is('show-managed-fields')) return object
  const { items } = object as { readonly items?: readonly KubeObject[] }
  if (items) return { ...object, items: items.map((item) => omitManagedFields(call, item)) }
  if (!object.metadata?.managedFields) return object
  const { managedFields: _, ...metadata } = object.metadata
  return { ...object, metadata }
}

function dryRunNote({ flags }: Call): string {
  const mode = dryRunOf(flags)
  return mode === 'server' ? ' (server dry run)' : mode === 'client' ? ' (dry run)' : ''
}

export function unknownFormat(output: string, extraFormats: readonly string[] = []): CliFailure {
  return unknownFormatOf(output, [...formatNames, 'name', ...extraFormats])
}

export function unknownFormatOf(output: string, allowed: readonly string[]): CliFailure {
  const names = allowed.toSorted(compareText).join(',')
  return new CliFailure(
    `unable to match a printer suitable for the output format "${output}", allowed formats are: ${names}`,
  )
}
