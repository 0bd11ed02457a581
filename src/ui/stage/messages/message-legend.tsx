import type { MessageKind } from '../../../lab/inspection'
import { KIND_LOOKS, type KindLook } from './kinds'

interface Props {
  readonly hidden: ReadonlySet<MessageKind>
  onToggle(kind: MessageKind): void
  /** Descriptions of the most recent messages, newest last. */
  readonly latest: readonly string[]
}

/**
 * The legend of message kinds, with their shapes and colors. Clicking a kind hides or shows its
 * messages.
 */
export function MessageLegend({ hidden, onToggle, latest }: Props) {
  return (
    <section className="message-legend enlarged" aria-label="Messages between machines">
      <div className="message-kinds">
        <b
          className="mr-1 max-[479px]:hidden"
          title="Messages within a machine, and this page's reads, aren't shown"
        >
          Between machines
        </b>
        {KIND_LOOKS.map((look) => (
          <button
            key={look.kind}
            type="button"
            className="message-kind"
            aria-pressed={!hidden.has(look.kind)}
            title={`${look.meaning}. Click to ${hidden.has(look.kind) ? 'show' : 'hide'}.`}
            data-kind={look.kind}
            onClick={() => onToggle(look.kind)}
          >
            <KindSign look={look} />
            {look.word}
          </button>
        ))}
      </div>
      <details className="message-latest">
        <summary>Latest</summary>
        <ul data-testid="latest-messages">
          {latest.length === 0 && <li>No messages yet. Step forward or slow down time.</li>}
          {latest.map((text, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: the same description can appear twice
            <li key={index}>{text}</li>
          ))}
        </ul>
      </details>
    </section>
  )
}

function KindSign({ look }: { readonly look: KindLook }) {
  const color = `var(--${look.color})`
  const paint = { fill: look.hollow ? 'none' : color, stroke: color, strokeWidth: 0.35 }
  return (
    <svg width={13} height={13} viewBox="-1.5 -1.5 3 3" aria-hidden>
      {look.shape.length === 0 ? (
        <circle r="1" {...paint} />
      ) : (
        <polygon points={look.shape.map((point) => point.join(',')).join(' ')} {...paint} />
      )}
    </svg>
  )
}
