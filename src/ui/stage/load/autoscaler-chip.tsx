import type { HorizontalPodAutoscaler } from '#engine/api/generated/autoscaling-v2'
import { fitText } from '../../base/text-width'
import { loadText, targetsText } from '../../kinds/load/autoscaler-outlook'
import { useAutoscaler } from '../../marks/autoscaler-hooks'
import { useCapability } from '../../session/capabilities'
import { useSession } from '../../session/owners/contexts'
import { useObject } from '../../session/sources/hooks'
import type { Subject } from '../../session/subject'
import { StageItem } from '../stage-item'

export interface AutoscalerChipProps {
  readonly subject: Subject
  readonly autoscalerKey: string
  /** The room for its words, in pixels. */
  readonly width: number
}

/** A narrower autoscaler has room only for its kind. */
const WORDS_WIDTH_MIN = 80

/** An autoscaler on its workload's card: its bounds, and its load or its next step. */
export default function AutoscalerChip({ autoscalerKey, ...rest }: AutoscalerChipProps) {
  const autoscaler = useObject(useSession().cluster.horizontalPodAutoscalers, autoscalerKey)
  return autoscaler && <Content {...rest} autoscaler={autoscaler} />
}

interface ContentProps extends Omit<AutoscalerChipProps, 'autoscalerKey'> {
  readonly autoscaler: HorizontalPodAutoscaler
}

function Content({ subject, autoscaler, width }: ContentProps) {
  const { report, outlook } = useAutoscaler(autoscaler)
  const { name } = autoscaler.metadata
  const { minReplicas = 1, maxReplicas } = autoscaler.spec
  const measured = useCapability('xray') ? loadText(report) : targetsText(autoscaler)
  const bounds = `${minReplicas} to ${maxReplicas}`
  const load = measured ?? `${bounds} replicas`
  // If only one fits, show the autoscaler's next step rather than the load, unless it has nothing to do.
  const loads = measured
    ? [measured, measured.replace(', target ', ' / '), measured.split(',')[0]!]
    : []
  const steps = [outlook.brief, outlook.brief.replace(/^scales /, '')]
  const texts = [
    `${load} · ${outlook.brief}`,
    ...(outlook.tone === 'green' && measured ? loads : steps),
  ]
  const label = `HorizontalPodAutoscaler ${name}, ${load}, ${outlook.brief}`
  return (
    <StageItem
      subject={subject}
      className="stage-part workload-part"
      aria-description={label}
      title={label}
      data-testid="workload"
      data-kind="HorizontalPodAutoscaler"
      data-object={`HorizontalPodAutoscaler/${name}`}
      data-name={name}
      data-tone={outlook.tone}
    >
      <span className="text-ink">
        {fitText([`HPA: ${bounds} pods`, `HPA: ${bounds}`, 'HPA'], width)}
      </span>{' '}
      {width >= WORDS_WIDTH_MIN && <span>{fitText(texts, width)}</span>}
    </StageItem>
  )
}
