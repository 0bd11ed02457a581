import { Check, CircleDashed, CornerDownRight, X } from 'lucide-react'
import { shortName } from '#engine/lab/traffic/hop-text'
import { type CallHop, callsAround, type Hop } from '#engine/lab/traffic/hops'

/** The indentation stops growing at this depth, so that a long chain fits the inspector. */
const DEPTH_MAX = 8
const INDENT_PX = 14

/** `last` is the last hop of the call. */
function resultOf({ isOptional }: CallHop, last: Hop | undefined) {
  if (isOptional) return { word: 'Optional, not awaited', tone: 'text-muted', Icon: CircleDashed }
  if (last?.type !== 'server' || last.fault) {
    return { word: 'Not reached', tone: 'font-medium text-red', Icon: X }
  }
  const { status = 200 } = last
  if (status >= 500) return { word: `Failed with ${status}`, tone: 'text-red', Icon: X }
  return { word: 'Answered', tone: 'text-green', Icon: Check }
}

/** The calls that a request caused, each indented below the call that led to it. */
export function CallChain({ hops }: { readonly hops: readonly Hop[] }) {
  return (
    <ul className="mb-2.5 space-y-0.5 text-[13px]" aria-label="Calls">
      {hops.map((hop, index) => {
        if (hop.type !== 'call') return null
        const around = callsAround(hops, index)
        const { word, tone, Icon } = resultOf(hop, hops[index + hop.length])
        return (
          <li
            // biome-ignore lint/suspicious/noArrayIndexKey: a hop is identified by its position in the trace
            key={index}
            className="flex items-center gap-1.5"
            style={{ paddingLeft: Math.min(around.length, DEPTH_MAX) * INDENT_PX }}
            data-testid="call"
          >
            <CornerDownRight size={13} className="shrink-0 text-muted" aria-hidden />
            <span className="sr-only">{shortName(hop.pod)} called </span>
            <span className="min-w-0 flex-1 wrap-anywhere" translate="no">
              {hop.host}
            </span>
            <span className={`flex shrink-0 items-center gap-1 ${tone}`}>
              <Icon size={13} aria-hidden />
              {word}
            </span>
          </li>
        )
      })}
    </ul>
  )
}
