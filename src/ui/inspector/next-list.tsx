import { ArrowRight } from 'lucide-react'
import type { KubeObject } from '#engine/api/object'
import { whatNext } from '../kinds/cluster/next'
import { relatedSources } from '../kinds/cluster/related'
import { timersOf } from '../kinds/cluster/timers'
import { useSession } from '../session/owners/contexts'
import { derive } from '../session/sources/derive'
import { useDerived } from '../session/sources/hooks'
import type { Subject } from '../session/subject'
import { hidesExplanations, spoilersStore } from '../session/teaching/spoilers'
import { Section } from './parts'

/**
 * Returns whether a predicted next step should be hidden when the exact restart times of the pod's
 * containers are shown.
 */
function isSuperseded(step: string): boolean {
  return /^Nothing\. |^The kubelet restarts /.test(step)
}

/**
 * The "What happens next" section, soonest step first. Steps in `more` precede the predicted steps,
 * and an empty list renders nothing.
 */
export function NextList({
  subject,
  object,
  more = [],
}: {
  readonly subject: Subject
  readonly object?: KubeObject
  readonly more?: readonly string[]
}) {
  const session = useSession()
  const predicted = useDerived(
    () =>
      derive([session.lab, timersOf(session), ...relatedSources(session)], () =>
        whatNext(session, subject, object),
      ),
    [session, subject, object],
  )
  const steps =
    more.length > 0 ? [...more, ...predicted.filter((step) => !isSuperseded(step))] : predicted
  const isHidden = spoilersStore.use(hidesExplanations)
  if (steps.length === 0 || isHidden) return null
  return (
    <Section title="What happens next">
      <ul className="space-y-1 text-[13px]" data-testid="next">
        {steps.map((step) => (
          <li key={step} className="flex gap-1.5 tabular-nums">
            <ArrowRight size={14} className="mt-0.5 shrink-0 text-muted" aria-hidden />
            <span className="min-w-0 wrap-anywhere">{step}</span>
          </li>
        ))}
      </ul>
    </Section>
  )
}
