// biome-ignore-all lint/suspicious/noArrayIndexKey: a lesson's text never changes order
import './lesson-text.css'
import type { ReactNode } from 'react'
import type { Inline, Move, Text, TextBlock } from '#teaching/lessons/format/lesson'
import { BrowserLink } from './browser-link'

interface Props {
  readonly text: Text
  /** Renders a script or a file, with its buttons. If that gives undefined, its text is listed. */
  readonly renderMove?: ((move: Move) => ReactNode) | undefined
}

/** Renders a lesson's text. It creates only the elements below, whatever the file contains. */
export function LessonText({ text, renderMove }: Props) {
  if (text.length === 0) return null
  return (
    <div className="lesson-text">
      {text.map((block, index) => (
        <BlockView key={index} block={block} renderMove={renderMove} />
      ))}
    </div>
  )
}

function BlockView({
  block,
  renderMove,
}: Pick<Props, 'renderMove'> & { readonly block: TextBlock }) {
  if (block.type === 'paragraph') {
    return (
      <p>
        {block.children.map((inline, index) => (
          <InlineView key={index} inline={inline} isProse />
        ))}
      </p>
    )
  }
  if (block.type === 'list') {
    const List = block.isOrdered ? 'ol' : 'ul'
    return (
      <List>
        {block.items.map((item, index) => (
          <li key={index}>
            <LessonText text={item} renderMove={renderMove} />
          </li>
        ))}
      </List>
    )
  }
  if (block.type === 'details') {
    return (
      <details>
        <summary className="in-open:mb-2">{block.summary}</summary>
        <LessonText text={block.content} renderMove={renderMove} />
      </details>
    )
  }
  if (block.type === 'table') return <Table rows={block.rows} />
  const rendered = block.type === 'listing' ? undefined : renderMove?.(block)
  return (
    rendered ?? (
      <div className="lesson-block">
        {block.type === 'file' && <p className="px-2.5 pt-1.5 font-medium">{block.name}</p>}
        <Listing text={block.text} />
      </div>
    )
  )
}

function Table({ rows }: Pick<Extract<TextBlock, { type: 'table' }>, 'rows'>) {
  const [head, ...body] = rows.map((cells, row) => {
    const Cell = row === 0 ? 'th' : 'td'
    return (
      <tr key={row}>
        {cells.map((inlines, index) => (
          <Cell key={index}>
            <InlineText inlines={inlines} />
          </Cell>
        ))}
      </tr>
    )
  })
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it
    <table className="data-table" tabIndex={0}>
      <thead>{head}</thead>
      <tbody>{body}</tbody>
    </table>
  )
}

/** A word of the shell, in which quoted spaces don't separate. */
const SHELL_WORD = /((?:'[^']*'|"[^"]*"|\S)+)/

/** Stays on one line if it fits there. Otherwise a quoted word wraps at its spaces. */
function ShellWord({ word }: { readonly word: string }): ReactNode {
  const parts = word.split(/( +)/)
  if (word.trim() === '' || (parts.length === 1 && !word.includes('-'))) return word
  if (parts.length === 1) return <span className="lesson-word break-all">{word}</span>
  return (
    <span className="lesson-word">
      {parts.map((part, index) => (
        <ShellWord key={index} word={part} />
      ))}
    </span>
  )
}

/** Code whose long lines wrap at spaces, with a hanging indent, and whose `marks` stand out. */
export function Listing({
  text,
  marks = [],
}: {
  readonly text: string
  readonly marks?: readonly string[]
}) {
  const isMarked = (word: string) =>
    marks.some((mark) => word.includes(mark) || mark.split(' ').includes(word))
  return (
    <pre className="lesson-listing">
      {text
        .trimEnd()
        .split('\n')
        .map((line, index) => (
          <span key={index}>
            {line
              .split(SHELL_WORD)
              .map((word, position) =>
                isMarked(word) ? (
                  <mark key={position}>{word}</mark>
                ) : (
                  <ShellWord key={position} word={word} />
                ),
              )}
            {'\n'}
          </span>
        ))}
    </pre>
  )
}

export function InlineText({ inlines }: { readonly inlines: readonly Inline[] }) {
  return inlines.map((inline, index) => <InlineView key={index} inline={inline} />)
}

/** Longer code may not fit into a phone's column. */
const UNBROKEN_LENGTH_MAX = 28

/** Short code stays on one line. Longer code wraps at spaces, and not after a flag's hyphens. */
export function InlineCode({ text }: { readonly text: string }) {
  if (text.length <= UNBROKEN_LENGTH_MAX)
    return <code className="lesson-code whitespace-nowrap">{text}</code>
  return (
    <code className="lesson-code">
      {text.split(/( +)/).map((word, index) =>
        word.includes('-') && word.length <= UNBROKEN_LENGTH_MAX ? (
          <span key={index} className="whitespace-nowrap">
            {word}
          </span>
        ) : (
          word
        ),
      )}
    </code>
  )
}

interface InlineProps {
  readonly inline: Inline
  /** Whether it stands directly in a paragraph. Elsewhere, it may be part of a button or a link. */
  readonly isProse?: boolean
}

function InlineView({ inline, isProse }: InlineProps): ReactNode {
  if ('text' in inline) {
    if (inline.language) return <span lang={inline.language}>{inline.text}</span>
    if (inline.type !== 'code') return inline.text
    const code = <InlineCode text={inline.text} />
    return isProse ? <BrowserLink url={inline.text}>{code}</BrowserLink> : code
  }
  const children = <InlineText inlines={inline.children} />
  if (inline.type !== 'link') {
    return inline.type === 'strong' ? <strong>{children}</strong> : <em>{children}</em>
  }
  const target = inline.url.startsWith('#') ? undefined : '_blank'
  const link = (
    <a className="link" href={inline.url} target={target} rel="noreferrer">
      {children}
    </a>
  )
  return (
    <BrowserLink url={inline.url} fallback={link}>
      {children}
    </BrowserLink>
  )
}
