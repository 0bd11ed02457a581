import { useRef, useState } from 'react'
import { Dialog } from 'react-aria-components/Dialog'
import { Popover } from 'react-aria-components/Popover'
import type { Pod } from '#engine/api/generated/core-v1'
import { isValidLabelValue } from '#engine/api/machinery/names'
import { Button } from '../../../base/controls/button'
import { TextField } from '../../../base/controls/fields'
import { useOpenOverlay } from '../../../base/controls/open-overlays'
import { labelPod } from '../../../commands/objects/label-pod'
import { shortPodName } from '../../../kinds/pod/names'
import { useSession } from '../../../session/owners/contexts'

interface Props {
  readonly pod: Pod
  readonly labelKey: string
}

/** A pod's label, which opens a form that changes or removes it. */
export function LabelButton({ pod, labelKey, isLit }: Props & { readonly isLit: boolean }) {
  const session = useSession()
  const ref = useRef<HTMLButtonElement>(null)
  const [isOpen, setOpen] = useState(false)
  const text = `${labelKey}=${pod.metadata.labels?.[labelKey]}`
  const name = `Change ${text} of ${shortPodName(pod)}`
  const change = async (value: string | undefined) => {
    const frame = ref.current?.closest<HTMLElement>('.close-up')
    setOpen(false)
    // The change may remove this button, and the keyboard's focus with it.
    if (await labelPod(session, pod, { key: labelKey, value }))
      frame?.focus({ preventScroll: true })
  }
  return (
    <>
      <button
        ref={ref}
        type="button"
        className="cu-pair"
        translate="no"
        title={name}
        aria-label={name}
        aria-haspopup="dialog"
        aria-expanded={isOpen}
        data-lit={isLit || undefined}
        onClick={() => setOpen(true)}
      >
        {text}
      </button>
      <Popover
        triggerRef={ref}
        isOpen={isOpen}
        onOpenChange={setOpen}
        placement="top start"
        className="floating p-3"
      >
        <Dialog aria-label={name} className="enlarged w-64 outline-none">
          <LabelForm pod={pod} labelKey={labelKey} onChange={change} />
        </Dialog>
      </Popover>
    </>
  )
}

const VALUE_RULE =
  'Use up to 63 letters, digits, dashes, dots and underscores. Begin and end with a letter or digit.'

function LabelForm({
  pod,
  labelKey,
  onChange,
}: Props & { onChange(value: string | undefined): void }) {
  useOpenOverlay()
  const current = pod.metadata.labels?.[labelKey] ?? ''
  const [value, setValue] = useState(current)
  const error = isValidLabelValue(value).length > 0 ? VALUE_RULE : undefined
  return (
    <form
      className="grid gap-2 wrap-anywhere"
      onSubmit={(event) => {
        event.preventDefault()
        onChange(value)
      }}
    >
      <TextField
        label={labelKey}
        hint={`of pod ${shortPodName(pod)}`}
        value={value}
        error={error}
        onChange={setValue}
        autoFocus
      />
      <div className="flex justify-between gap-2">
        <Button onClick={() => onChange(undefined)}>Remove label</Button>
        <Button type="submit" disabled={error !== undefined || value === current}>
          Change label
        </Button>
      </div>
    </form>
  )
}
