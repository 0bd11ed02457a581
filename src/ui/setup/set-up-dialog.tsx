import { type FormEvent, useState } from 'react'
import { type ClusterSpec, mastersMax, workersMax } from '#engine/lab/spec/spec'
import { Button } from '../base/controls/button'
import { DialogFrame } from '../base/controls/dialog-frame'
import { NumberInput } from '../base/controls/fields'
import { formatCount } from '../base/words'
import { isSystemNamespace } from '../kinds/objects/system-namespaces'
import { Explanation } from '../marks/explanation'
import { usePage, useSession } from '../session/owners/contexts'
import type { Session } from '../session/owners/session'
import { openDialog } from '../session/view/ui-state'
import { ClusterDetails } from './details'
import { type SetupForm, useDraft } from './draft'
import { explainCluster, explainQuorum } from './explain'
import { PresetCards } from './preset-cards'

/** The New cluster dialog. Starting the new cluster ends the current one. */
export function SetUpDialog({ onNewCluster }: { onNewCluster(spec: ClusterSpec): void }) {
  const page = usePage()
  const session = useSession()
  const form = useDraft(session.spec)
  const { draft, isInvalid } = form
  const [isDetailed, setDetailed] = useState(false)
  const submit = (event: FormEvent) => {
    event.preventDefault()
    if (isInvalid) return
    openDialog(page, undefined)
    onNewCluster(draft)
  }
  return (
    <DialogFrame title="New cluster" wide="full" onClose={() => openDialog(page, undefined)}>
      <form onSubmit={submit} data-testid="set-up" className="flex flex-col gap-3">
        {isDetailed ? (
          <ClusterDetails form={form} />
        ) : (
          <PresetCards chosen={form.preset} onChoose={form.choosePreset} />
        )}
        <Sizes form={form} />
        <div className="flex flex-wrap items-center justify-end gap-x-3 gap-y-2 border-t border-line pt-3">
          <p className="mr-auto text-[13px] text-muted">{describeLoss(session)}</p>
          <Button className="h-9 px-4" onClick={() => setDetailed((before) => !before)}>
            {isDetailed ? 'Presets' : 'Customize…'}
          </Button>
          <Button type="submit" variant="primary" className="h-9 px-4" disabled={isInvalid}>
            Start cluster
          </Button>
        </div>
      </form>
    </DialogFrame>
  )
}

/** Returns the sentence that warns what is lost with the current cluster. */
function describeLoss({ cluster }: Session): string {
  const pods = cluster.pods.all().filter((pod) => !isSystemNamespace(pod.metadata.namespace))
  const yours = pods.length === 0 ? '' : ` and deletes your ${formatCount(pods.length, 'pod')}`
  return `This replaces your current cluster${yours}. Your manifests are kept.`
}

/** The inputs for the number of masters and workers, and the explanation of the whole spec. */
function Sizes({ form: { draft, change, note } }: { readonly form: SetupForm }) {
  return (
    <div className="grid items-center gap-x-4 gap-y-3 min-[700px]:grid-cols-[140px_140px_1fr]">
      <NumberInput
        label="Masters"
        value={draft.masters}
        min={1}
        max={mastersMax}
        onChange={(masters) => change({ masters })}
      />
      <NumberInput
        label="Workers"
        value={draft.workers}
        min={0}
        max={workersMax}
        onChange={(workers) => change({ workers })}
      />
      <div
        className="min-h-[54px] rounded-lg bg-grey-soft px-3 py-2 text-[13px] text-muted"
        role="status"
      >
        {note && <p className="font-medium text-amber">{note}</p>}
        <Explanation>
          <p data-testid="quorum">{explainQuorum(draft)}</p>
          <p>{explainCluster(draft)}</p>
        </Explanation>
      </div>
    </div>
  )
}
