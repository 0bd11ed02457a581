import type { HorizontalPodAutoscaler } from '../../../api/generated/autoscaling-v2'
import { loadText, targetsText } from '../../kinds/load/autoscaler-outlook'
import { useAutoscaler } from '../../marks/autoscaler-hooks'
import { ToneIcon } from '../../marks/tone-icon'
import { useCapability } from '../../session/capabilities'
import { useSession } from '../../session/owners/contexts'
import { useObject } from '../../session/sources/hooks'
import type { Subject } from '../../session/subject'
import { StageItem } from '../stage-item'

export interface Props {
  readonly subject: Subject
  readonly autoscalerKey: string
  /** True if the chip has room only for the load. */
  readonly isBrief: boolean
}

/** An autoscaler in the workload row: its load and target, and its next step. */
export default function AutoscalerChip({ autoscalerKey, ...rest }: Props) {
  const autoscaler = useObject(useSession().cluster.horizontalPodAutoscalers, autoscalerKey)
  return autoscaler && <Content {...rest} autoscaler={autoscaler} />
}

interface ContentProps extends Omit<Props, 'autoscalerKey'> {
  readonly autoscaler: HorizontalPodAutoscaler
}

function Content({ subject, autoscaler, isBrief }: ContentProps) {
  const { report, outlook } = useAutoscaler(autoscaler)
  const { name } = autoscaler.metadata
  const { minReplicas = 1, maxReplicas } = autoscaler.spec
  const measured = useCapability('xray') ? loadText(report) : targetsText(autoscaler)
  const load = measured ?? `${minReplicas} to ${maxReplicas} replicas`
  const label = `HorizontalPodAutoscaler ${name}, ${load}, ${outlook.brief}`
  return (
    <StageItem
      subject={subject}
      className="workload"
      aria-description={label}
      title={label}
      data-testid="workload"
      data-kind="HorizontalPodAutoscaler"
      data-object={`HorizontalPodAutoscaler/${name}`}
      data-name={name}
      data-tone={outlook.tone}
    >
      {outlook.tone !== 'green' && <ToneIcon tone={outlook.tone} size={12} />}
      <b>HPA</b>
      <span className="truncate">
        {isBrief
          ? (measured?.split(',')[0] ?? `${minReplicas} to ${maxReplicas}`)
          : `${load} · ${outlook.brief}`}
      </span>
    </StageItem>
  )
}
