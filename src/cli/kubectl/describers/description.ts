import type { ObjectMeta } from '../../../api/generated/meta-v1'
import { compareText } from '../../../api/machinery/go-text'
import { tabbed } from './tabbed'

type Map = { readonly [key: string]: string } | undefined

const annotationMax = 140
const applied = 'kubectl.kubernetes.io/last-applied-configuration'

/** What `kubectl describe` says of one object, line by line. Levels are two spaces each. */
export class Description {
  #done = ''
  #text = ''

  /** Cells of one line. */
  line(level: number, ...cells: readonly unknown[]): this {
    this.#text += `${'  '.repeat(level)}${cells.join('\t')}\n`
    return this
  }

  /** `Title:`, then a value that may have several lines, all in its column. */
  values(title: string, values: readonly string[], level = 0): this {
    this.line(level, `${title}:`, values[0] ?? '<none>')
    for (const value of values.slice(1)) this.line(level, '', value)
    return this
  }

  labels(labels: Map, title = 'Labels', level = 0): this {
    const sorted = Object.entries(labels ?? {}).sort(([a], [b]) => compareText(a, b))
    return this.values(
      title,
      sorted.map(([key, value]) => `${key}=${value}`),
      level,
    )
  }

  /** Long ones and those of several lines stand below their keys. */
  annotations(annotations: Map, level = 0): this {
    const sorted = Object.entries(annotations ?? {}).sort(([a], [b]) => compareText(a, b))
    const lines = sorted.flatMap(([key, text]) => {
      if (key === applied) return []
      const value = text.replace(/\n$/, '')
      const isShort = value.length + key.length + 2 <= annotationMax && !value.includes('\n')
      if (isShort) return [`${key}: ${value}`]
      return [`${key}:`, ...value.split('\n').map((part) => `  ${shortened(part)}`)]
    })
    // Further lines are not moved to the level: real ones are not, either.
    this.line(level, 'Annotations:', lines[0] ?? '<none>')
    for (const line of lines.slice(1)) this.line(0, '', line)
    return this
  }

  /** Name, namespace if there is one, labels and annotations, as most kinds begin. */
  head({ name, namespace, labels, annotations }: ObjectMeta): this {
    this.line(0, 'Name:', name)
    if (namespace) this.line(0, 'Namespace:', namespace)
    return this.labels(labels).annotations(annotations)
  }

  /** What follows has columns of its own. */
  part(): this {
    this.#done += tabbed(this.#text)
    this.#text = ''
    return this
  }

  /** The lines since the last part, with tabs between their cells. */
  get untabbed(): string {
    return this.#text
  }

  toString(): string {
    return this.#done + tabbed(this.#text)
  }
}

const shortened = (text: string) =>
  text.length > annotationMax - 2 ? `${text.slice(0, annotationMax - 2)}...` : text
