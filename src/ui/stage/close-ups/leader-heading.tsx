// Parts of the title line in the close-ups of components that elect a leader, such as the scheduler.
import { use } from 'react'
import type { KubeObject } from '#engine/api/object'
import { distinctName } from '#engine/lab/explanations/distinct-names'
import type { CloseUp } from '#engine/lab/lessons/stage-direction'
import { targetOfObject } from '../../session/objects/object-path'
import { useSession } from '../../session/owners/contexts'
import { Chooser, FrameContext, Status } from './parts'

interface Props {
  readonly closeUp: CloseUp
  /** Undefined if the close-up's object doesn't exist. */
  readonly shown: KubeObject | undefined
  readonly objects: readonly KubeObject[]
}

const labelOf = ({ kind, metadata }: KubeObject) => `${kind} ${distinctName(metadata)}`

/** Names a close-up's object, and reopens the close-up on the one that the user chooses. */
export function ObjectChooser({ closeUp, shown, objects }: Props) {
  const { replace } = use(FrameContext)!
  const choose = (label: string) => {
    const { kind, metadata } = objects.find((object) => labelOf(object) === label)!
    replace({ ...closeUp, mark: undefined, objects: targetOfObject({ kind, ...metadata }) })
  }
  return (
    <Chooser
      label="Object"
      value={shown ? labelOf(shown) : (closeUp.objects?.name ?? '')}
      options={objects.map(labelOf).map((label) => ({ value: label, label }))}
      onChange={choose}
    />
  )
}

/** `machine` is undefined if no instance of the component is active. */
export function ActiveOn({ machine }: { readonly machine: string | undefined }) {
  const { hosted } = useSession().spec
  if (!machine) return <Status tone="red">none is active</Status>
  return (
    <span className="cu-aside *:align-top">
      <Status tone="green">
        {hosted ? 'run by the provider' : `the active one is on ${machine}`}
      </Status>
    </span>
  )
}
