import './excerpt.css'
import { useMemo, useRef } from 'react'
import { useElementSize } from '../../base/controls/element-size'
import { YamlLine } from '../../marks/yaml-text'
import { type ExcerptRow, indentOf, isInMarked, isPoint } from './excerpt'
import { fitExcerpt } from './excerpt-fit'
import { INDENT, type ExcerptLine as Line } from './excerpt-lines'

/** What the numbers' column and the padding take, in pixels. They must match excerpt.css. */
const [GUTTER_WIDTH, PADDING_HEIGHT] = [30, 4]
const SIGNS: { readonly [type in ExcerptRow['type']]?: string } = { added: '+', removed: '−' }

interface Props {
  readonly rows: readonly ExcerptRow[]
  /** True if a command's output matters more. The excerpt is then empty unless its marked lines fit. */
  readonly isOptional: boolean
}

/** The lines of a manifest around its marked ones, as many as fit. */
export function Excerpt({ rows, isOptional }: Props) {
  const ref = useRef<HTMLDivElement>(null)
  const { width = Infinity, height = Infinity } = useElementSize(ref) ?? {}
  const { lines, fits, fontSize, lineHeight } = useMemo(
    () => fitExcerpt(rows, { width: width - GUTTER_WIDTH, height: height - PADDING_HEIGHT }),
    [rows, width, height],
  )
  const isEmpty = isOptional && !(fits && rows.some(isPoint))
  return (
    <section
      ref={ref}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: it may scroll, so keys must reach it
      tabIndex={0}
      className="example-excerpt"
      style={{ fontSize, lineHeight: `${lineHeight}px` }}
      aria-label={`Lines of ${rows[0]?.file}`}
      translate="no"
      data-optional={isOptional || undefined}
      data-testid="excerpt"
    >
      {/* biome-ignore lint/suspicious/noArrayIndexKey: the lines have no state */}
      {!isEmpty && lines.map((line, index) => <ExcerptLine key={index} line={line} />)}
    </section>
  )
}

function ExcerptLine({ line }: { readonly line: Line }) {
  const { row, text, path, isBeforeGap } = line
  // The rest of a wrapped path must not be level with the lines below it.
  const hanging = path ? 0 : INDENT
  return (
    <p
      data-type={row?.type}
      data-lit={(row && isPoint(row)) || undefined}
      data-in-marked={(row && isInMarked(row)) || undefined}
    >
      <span>{row && (SIGNS[row.type] ?? row.number)}</span>
      <code style={{ paddingLeft: `${indentOf(line) + hanging}ch`, textIndent: `${-hanging}ch` }}>
        {row?.type === 'heading' ? <b>{text}</b> : <YamlLine line={text.trim()} />}
        {path && (text ? ` › ${path}` : path)}
      </code>
      {isBeforeGap && <i role="img" aria-label="Lines left out" />}
    </p>
  )
}
