import { Fragment, useMemo, useState } from 'react'
import type { DiffLine } from './line-diff'

/** The number of unchanged lines shown before and after each change. */
const CONTEXT_LINES = 3

type Part =
  | { readonly type: 'lines'; readonly lines: readonly DiffLine[] }
  | { readonly type: 'fold'; readonly lines: readonly DiffLine[] }

/**
 * Renders a unified line diff. Long unchanged sections are collapsed until the user expands them.
 */
export function DiffView({
  lines,
  label,
}: {
  readonly lines: readonly DiffLine[]
  readonly label: string
}) {
  const parts = useMemo(() => foldUnchanged(lines), [lines])
  const [open, setOpen] = useState<ReadonlySet<number>>(new Set())
  return (
    <section
      className="diff min-h-0 flex-1 overflow-auto rounded-lg border border-line bg-page py-2 font-mono text-[13px]/[20px]"
      aria-label={label}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable
      tabIndex={0}
      data-testid="diff"
    >
      <div className="w-max min-w-full">
        {parts.map((part, index) =>
          part.type === 'fold' && !open.has(index) ? (
            <button
              // biome-ignore lint/suspicious/noArrayIndexKey: the parts are never reordered
              key={index}
              type="button"
              className="sticky left-0 my-1 w-full px-3 py-0.5 text-left font-sans text-xs text-muted hover:bg-hover"
              onClick={() => setOpen(new Set([...open, index]))}
            >
              {part.lines.length} unchanged lines
            </button>
          ) : (
            // biome-ignore lint/suspicious/noArrayIndexKey: the parts are never reordered
            <Fragment key={index}>
              {part.lines.map((line, index) => (
                // biome-ignore lint/suspicious/noArrayIndexKey: the lines are never reordered
                <Line key={index} line={line} />
              ))}
            </Fragment>
          ),
        )}
      </div>
    </section>
  )
}

const SIGNS = { same: ' ', added: '+', removed: '−' }
const TONES = {
  same: 'text-muted',
  added: 'bg-green-soft text-green',
  removed: 'bg-red-soft text-red',
}

function Line({ line: { kind, text } }: { readonly line: DiffLine }) {
  return (
    <div className={`px-3 whitespace-pre ${TONES[kind]}`} data-line={kind}>
      <span aria-hidden className="mr-3 inline-block w-2 select-none">
        {SIGNS[kind]}
      </span>
      {kind !== 'same' && <span className="sr-only">{kind} </span>}
      {text}
    </div>
  )
}

function foldUnchanged(lines: readonly DiffLine[]): readonly Part[] {
  const near = new Set<number>()
  lines.forEach(({ kind }, index) => {
    if (kind === 'same') return
    for (let at = index - CONTEXT_LINES; at <= index + CONTEXT_LINES; at += 1) near.add(at)
  })
  const parts: { type: Part['type']; lines: DiffLine[] }[] = []
  lines.forEach((line, index) => {
    const type = near.has(index) ? 'lines' : 'fold'
    const last = parts.at(-1)
    if (last?.type === type) last.lines.push(line)
    else parts.push({ type, lines: [line] })
  })
  // Don't collapse one or two lines: the expand button would take as much space as they do.
  return parts.map((part) =>
    part.type === 'fold' && part.lines.length < CONTEXT_LINES ? { ...part, type: 'lines' } : part,
  )
}
