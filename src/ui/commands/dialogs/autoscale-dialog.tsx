import { useState } from 'react'
import type { Deployment } from '#engine/api/generated/apps-v1'
import { NumberInput } from '../../base/controls/fields'
import { useSession } from '../../session/owners/contexts'
import { autoscale } from '../workloads/autoscale'
import { objectOf, shownName, type Workload } from '../workloads/workload'
import { PromptDialog } from './prompt-dialog'

const REPLICAS_MAX = 10_000
const CPU_PERCENT_MAX = 1000

/** Asks for the bounds and the CPU target of a new HorizontalPodAutoscaler. */
export function AutoscaleDialog({ workload }: { readonly workload: Workload }) {
  const session = useSession()
  const [min, setMin] = useState(1)
  const [max, setMax] = useState(10)
  const [cpuPercent, setCpuPercent] = useState(50)
  const template = (objectOf(session, workload) as Deployment | undefined)?.spec.template
  // A limit without a request becomes the pod's request.
  const withoutRequest = template?.spec?.containers.find(
    ({ resources }) => !(resources?.requests?.cpu ?? resources?.limits?.cpu),
  )
  return (
    <PromptDialog
      title={`Autoscale ${workload.kind} ${shownName(session, workload)}`}
      submitLabel={`Autoscale ${workload.name}`}
      disabled={min > max}
      onSubmit={() => void autoscale(session, workload, { min, max, cpuPercent })}
    >
      <NumberInput
        label="Target CPU usage (% of requests)"
        value={cpuPercent}
        min={1}
        max={CPU_PERCENT_MAX}
        autoFocus
        onChange={setCpuPercent}
      />
      <div className="mt-4 grid grid-cols-2 gap-4">
        <NumberInput
          label="Minimum replicas"
          value={min}
          min={1}
          max={REPLICAS_MAX}
          onChange={setMin}
        />
        <NumberInput
          label="Maximum replicas"
          value={max}
          min={1}
          max={REPLICAS_MAX}
          onChange={setMax}
        />
      </div>
      {min > max && (
        <p role="alert" className="mt-3 text-[13px] text-red">
          The minimum is above the maximum. Lower it, or raise the maximum.
        </p>
      )}
      <p className="mt-3 text-[13px] text-muted">
        A HorizontalPodAutoscaler adds and removes pods to keep their average usage near the target.
      </p>
      {withoutRequest && (
        <p className="tone-amber mt-3 rounded-lg px-2.5 py-1.5 text-[13px]">
          Container {withoutRequest.name} requests no CPU, so the autoscaler can't calculate a
          percentage. Add resources.requests.cpu to it.
        </p>
      )}
    </PromptDialog>
  )
}
