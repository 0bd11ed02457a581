import type { MessageKind } from '#engine/lab/inspections/inspection'
import { useSession } from '../../session/owners/contexts'
import { MESSAGE_KIND_STYLES, type MessageKindStyle } from './kinds'

interface Props {
  readonly hidden: readonly MessageKind[]
  onToggle(kind: MessageKind): void
  /** Descriptions of the most recent network messages between machines, newest last. */
  readonly latest: readonly string[]
}

/**
 * The legend of message kinds, with their shapes and colors. Clicking a kind hides or shows its
 * messages.
 */
export function MessageLegend({ hidden, onToggle, latest }: Props) {
  // With stacked etcd, an API server's requests to etcd stay on their machine.
  const hasExternalEtcd = useSession().spec.etcdMachines > 0
  const styles = MESSAGE_KIND_STYLES.filter(({ kind }) => kind !== 'etcd' || hasExternalEtcd)
  return (
    <section className="message-legend enlarged" aria-label="Messages between machines">
      <div className="message-kinds">
        <b
          className="mr-1 max-[479px]:hidden"
          title="Messages within a machine, and this page's reads, aren't shown"
        >
          Between machines
        </b>
        {styles.map((kindStyle) => (
          <button
            key={kindStyle.kind}
            type="button"
            className="chip message-kind"
            aria-pressed={!hidden.includes(kindStyle.kind)}
            title={`${kindStyle.description}. Click to ${hidden.includes(kindStyle.kind) ? 'show' : 'hide'}.`}
            data-kind={kindStyle.kind}
            onClick={() => onToggle(kindStyle.kind)}
          >
            <KindMarker {...kindStyle} />
            {kindStyle.label}
          </button>
        ))}
      </div>
      <details className="message-latest">
        <summary>Latest</summary>
        <ul className="floating" data-testid="latest-messages">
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

function KindMarker({ color, shape, isHollow }: MessageKindStyle) {
  const stroke = `var(--${color})`
  return (
    <svg width={13} height={13} viewBox="-1.5 -1.5 3 3" aria-hidden>
      <path d={shape} fill={isHollow ? 'none' : stroke} stroke={stroke} strokeWidth={0.35} />
    </svg>
  )
}
