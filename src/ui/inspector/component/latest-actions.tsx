import type { ComponentInspection } from '#engine/lab/inspections/inspection'
import { clockText } from '../../base/time'
import { StoryButton } from '../../commands/story-button'
import type { ComponentRef } from '../../kinds/machine/component-catalog'
import { useInspection } from '../../session/engine/use-inspection'
import { viewStore } from '../../session/view/view-settings'
import { Hint, Section } from '../parts'

/** A component's latest steps in the cause record, newest first, each with Explain. */
export function LatestActions({ machine, component }: ComponentRef) {
  const showSystem = viewStore.use((state) => state.showSystem)
  const request = { kind: 'component', machine, component, showSystem } as const
  const actions = useInspection<ComponentInspection>(request)?.actions
  return (
    <Section title="Latest actions">
      {actions?.length === 0 && <Hint>No recent actions</Hint>}
      <ol className="space-y-1.5 text-[13px]">
        {actions?.map(({ step, time, sentence }) => (
          <li key={step} data-testid="component-action">
            <p className="wrap-anywhere">{sentence}</p>
            <p className="flex items-baseline gap-3">
              <span className="text-xs text-muted tabular-nums">{clockText(time, 3)}</span>
              <StoryButton step={step} text={sentence} />
            </p>
          </li>
        ))}
      </ol>
    </Section>
  )
}
