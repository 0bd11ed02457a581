import { useState } from 'react'
import { ClipboardButton } from '../../base/sharing/clipboard-button'
import { callableServices } from '../../kinds/graph/call-edit'
import { graphOf } from '../../kinds/graph/source'
import { useSession } from '../../session/owners/contexts'
import { useValue } from '../../session/sources/hooks'
import type { ActionDialog } from '../dialog-state'
import { editCall } from '../workloads/call-actions'
import { PromptDialog } from './prompt-dialog'

export function AddCallDialog({ from, to }: Extract<ActionDialog, { kind: 'add-call' }>) {
  const session = useSession()
  const graph = useValue(graphOf(session).graph)
  const [chosen, setChosen] = useState(to)
  const { name = 'this workload', namespace } = graph.nodes.find(({ id }) => id === from) ?? {}
  const services = callableServices(graph, from)
  const service = services.find(({ id }) => id === chosen) ?? services[0]
  const title = `Add a call from ${name}`
  if (!service) {
    return (
      <PromptDialog title={title} submitLabel="Close">
        <p className="text-sm text-muted">No other Service is left to call. Create one first.</p>
      </PromptDialog>
    )
  }
  return (
    <PromptDialog
      title={title}
      submitLabel="Add call"
      onSubmit={() => void editCall(session, { from, to: service, change: 'add' })}
    >
      <label className="flex flex-col gap-1">
        <span className="text-[13px] font-medium">Service</span>
        <select
          className="h-8 w-full field px-1.5 text-sm"
          // biome-ignore lint/a11y/noAutofocus: the first field of a dialog that the user opened
          autoFocus
          translate="no"
          value={service.id}
          onChange={(event) => setChosen(event.target.value)}
        >
          {services.map((each) => (
            <option key={each.id} value={each.id}>
              {each.namespace === namespace ? each.name : `${each.name}.${each.namespace}`}
            </option>
          ))}
        </select>
      </label>
      <p className="mt-2 text-[13px] text-muted">
        The call goes into the manifest as an annotation. It takes effect at Apply.
      </p>
    </PromptDialog>
  )
}

/** Shows the annotation for a workload whose manifest the page can't edit. */
export function LinesToCopyDialog(dialog: Extract<ActionDialog, { kind: 'lines-to-copy' }>) {
  return (
    <PromptDialog title={dialog.title} submitLabel="Close">
      <p className="text-sm text-muted">{dialog.advice}</p>
      <pre className="my-3 rounded-lg bg-stage p-2.5 font-mono text-xs whitespace-pre-wrap wrap-anywhere">
        {dialog.text}
      </pre>
      <div className="flex items-center gap-2 text-[13px]">
        <ClipboardButton label="Copy" text={dialog.text} />
      </div>
    </PromptDialog>
  )
}
