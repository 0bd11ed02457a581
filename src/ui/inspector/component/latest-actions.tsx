import type { ComponentInspection } from '../../../lab/inspections/inspection'
import { clockText } from '../../base/time'
import type { ComponentRef } from '../../kinds/machine/component-catalog'
import { useInspection } from '../../session/engine/use-inspection'
import { usePage } from '../../session/owners/contexts'
import { storyStore } from '../../session/teaching/story-state'
import { viewStore } from '../../session/view/view-settings'
import { Hint, Section } from '../parts'

const LINK_CLASS = 'rounded py-0.5 font-medium text-accent underline-offset-2 hover:underline'

/** A component's latest steps in the cause record, newest first, each with Why? and Follow. */
export function LatestActions({ machine, component }: ComponentRef) {
  const page = usePage()
  const showSystem = viewStore.use((state) => state.showSystem)
  const request = { kind: 'component', machine, component, showSystem } as const
  const actions = useInspection<ComponentInspection>(request)?.actions
  const { askWhy, follow } = storyStore(page).getState()
  return (
    <Section title="Latest actions">
      {actions?.length === 0 && <Hint>No recent actions</Hint>}
      <ol className="space-y-1.5 text-[13px]">
        {actions?.map(({ step, time, sentence }) => (
          <li key={step} data-testid="component-action">
            <p className="wrap-anywhere">{sentence}</p>
            <p className="flex items-baseline gap-3">
              <span className="text-xs text-muted tabular-nums">{clockText(time, 3)}</span>
              <button
                type="button"
                className={LINK_CLASS}
                aria-label={`Why? ${sentence}`}
                onClick={() => askWhy({ type: 'step', id: step })}
              >
                Why?
              </button>
              <button
                type="button"
                className={LINK_CLASS}
                aria-label={`Follow: ${sentence}`}
                onClick={() => follow({ type: 'step', id: step })}
              >
                Follow
              </button>
            </p>
          </li>
        ))}
      </ol>
    </Section>
  )
}
