import { CircleAlert, CircleCheck, CircleX } from 'lucide-react'
import type { TrafficResponse } from '#engine/lab/commands/commands'
import { hopText } from '#engine/lab/traffic/hop-text'
import { failedHopsOf, type Hop, hasCallChain, numberedHops } from '#engine/lab/traffic/hops'
import { requestText } from '../../commands/service-request'
import { Explanation } from '../../marks/explanation'
import { StatusSummary } from '../parts'
import { CallChain } from './call-chain'

interface Props {
  readonly url: string
  readonly response: TrafficResponse
}

/** A failure after this many steps is repeated above the list, where it needs no scrolling. */
const VISIBLE_STEPS = 4

function verdictOf(status: number) {
  const failure = { tone: 'bg-red-soft text-red', Icon: CircleX }
  if (status === 0) return { ...failure, word: 'Not connected' }
  if (status >= 500) return { ...failure, word: `Failed with ${status}` }
  if (status < 400)
    return { tone: 'bg-green-soft text-green', Icon: CircleCheck, word: 'Connected' }
  return {
    tone: 'bg-amber-soft text-amber',
    Icon: CircleAlert,
    word: `Connected, but got ${status}`,
  }
}

/** The result of a connection test: the response, a suggested fix, and each hop of the request. */
export function ResponseView({ url, response }: Props) {
  const { hops = [], mend, status } = response
  const { word, tone, Icon } = verdictOf(status)
  const failedHops = failedHopsOf(hops)
  const [cause] = status === 0 || status >= 400 ? failedHops : []
  const steps = numberedHops(hops)
  const hasChain = hasCallChain(hops)
  const heading = (
    <>
      <Icon size={15} className="shrink-0" aria-hidden />
      {word}
    </>
  )
  return (
    <div className="mt-2" data-testid="connection-answer" data-status={status}>
      <StatusSummary tone={tone} word={heading} isObserved>
        {requestText(url, response)}
      </StatusSummary>
      <Explanation>
        {cause && (hasChain || hops.indexOf(cause) >= VISIBLE_STEPS) && (
          <p className="mb-1 text-[13px] font-medium wrap-anywhere text-red">{hopText(cause)}</p>
        )}
        {mend && (
          <p className="mb-2.5 text-[13px] font-medium" data-testid="connection-mend">
            {mend}
          </p>
        )}
        {hasChain && <CallChain hops={hops} />}
        {hops.length > 0 && (
          <ol className="space-y-1 text-[13px]" aria-label="Steps">
            {steps.map((hop, index) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: a hop is identified by its position in the trace
              <Step key={index} hop={hop} number={index + 1} isFault={failedHops.includes(hop)} />
            ))}
          </ol>
        )}
      </Explanation>
    </div>
  )
}

interface StepProps {
  readonly hop: Hop
  readonly number: number
  readonly isFault: boolean
}

function Step({ hop, number, isFault }: StepProps) {
  const tone = isFault ? 'bg-red text-surface' : 'bg-accent-soft text-accent'
  return (
    <li className="flex gap-2" data-testid="hop" data-type={hop.type} data-fault={isFault}>
      <span
        className={`grid size-5 shrink-0 place-items-center rounded-full text-xs font-semibold tabular-nums ${tone}`}
        aria-hidden
      >
        {isFault ? '✕' : number}
      </span>
      <span className={`min-w-0 wrap-anywhere ${isFault ? 'font-medium text-red' : ''}`}>
        {hopText(hop)}
      </span>
    </li>
  )
}
