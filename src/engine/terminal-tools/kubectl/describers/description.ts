import type { ObjectMeta } from '../../../api/generated/meta-v1'
import { compareText } from '../../../std/go-text'
import { alignColumns } from './align-columns'

type StringMap = { readonly [key: string]: string } | undefined

const annotationLengthMax = 140
const lastAppliedAnnotation = 'kubectl.kubernetes.io/last-applied-configuration'

/**
 * Builds the output of `kubectl describe` for one object, line by line. Each level indents by two
 * spaces. The counterpart of kubectl's `PrefixWriter`.
 */
export class Description {
  #flushed = ''
  #pending = ''

  /** Adds a line whose cells are aligned in columns with the neighbouring lines. */
  line(level: number, ...cells: readonly unknown[]): this {
    this.#pending += `${'  '.repeat(level)}${cells.join('\t')}\n`
    return this
  }

  /** Adds `Title:` followed by one value per line, all in the same column, or by `<none>`. */
  values(title: string, values: readonly string[], level = 0): this {
    this.line(level, `${title}:`, values[0] ?? '<none>')
    for (const value of values.slice(1)) this.line(level, '', value)
    return this
  }

  labels(labels: StringMap, title = 'Labels', level = 0): this {
    const sorted = Object.entries(labels ?? {}).sort(([a], [b]) => compareText(a, b))
    return this.values(
      title,
      sorted.map(([key, value]) => `${key}=${value}`),
      level,
    )
  }

  /**
   * Adds the annotations, except last-applied-configuration. Long and multi-line values go on the
   * lines below their key.
   */
  annotations(annotations: StringMap, level = 0): this {
    const sorted = Object.entries(annotations ?? {}).sort(([a], [b]) => compareText(a, b))
    const lines = sorted.flatMap(([key, text]) => {
      if (key === lastAppliedAnnotation) return []
      const value = text.replace(/\n$/, '')
      const isShort = value.length + key.length + 2 <= annotationLengthMax && !value.includes('\n')
      if (isShort) return [`${key}: ${value}`]
      return [`${key}:`, ...value.split('\n').map((valueLine) => `  ${truncate(valueLine)}`)]
    })
    // Like kubectl, write every annotation line after the first at indentation level 0.
    this.line(level, 'Annotations:', lines[0] ?? '<none>')
    for (const line of lines.slice(1)) this.line(0, '', line)
    return this
  }

  /**
   * Adds the header that most kinds start with: name, namespace (if any), labels and annotations.
   */
  head({ name, namespace, labels, annotations }: ObjectMeta): this {
    this.line(0, 'Name:', name)
    if (namespace) this.line(0, 'Namespace:', namespace)
    return this.labels(labels).annotations(annotations)
  }

  /** Aligns the lines added so far, so that later lines get their own column widths. */
  flush(): this {
    this.#flushed += alignColumns(this.#pending)
    this.#pending = ''
    return this
  }

  /** The lines added since the last `flush`, with their cells still separated by tabs. */
  get unaligned(): string {
    return this.#pending
  }

  toString(): string {
    return this.#flushed + alignColumns(this.#pending)
  }
}

const truncate = (text: string) =>
  text.length > annotationLengthMax - 2 ? `${text.slice(0, annotationLengthMax - 2)}...` : text
