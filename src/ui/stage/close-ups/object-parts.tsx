// The parts of the close-ups that draw one API object.
import { use } from 'react'
import type { KubeObject } from '#engine/api/object'
import { distinctName } from '#engine/lab/explanations/distinct-names'
import type { ObjectsTarget } from '#engine/lab/lessons/stage-direction'
import { useNameIndex } from '../../kinds/objects/name-index'
import { useSession } from '../../session/owners/contexts'
import { useValue } from '../../session/sources/hooks'
import { Chooser, Empty, FrameContext, Status } from './parts'

interface Props {
  readonly kind: 'pod' | 'service'
  readonly chosen: KubeObject
  readonly objects: readonly KubeObject[]
}

/** The name of a pod or a Service, as a menu of the others in its namespace. */
export function ObjectChooser({ kind, chosen, objects }: Props) {
  const { replace } = use(FrameContext)!
  const { namespace } = chosen.metadata
  const index = useNameIndex()
  const options = objects
    .filter(({ metadata }) => metadata.namespace === namespace)
    .map(({ metadata }) => ({ value: metadata.name, label: distinctName(metadata, index) }))
  const open = (name: string) =>
    replace({ kind, objects: { type: 'objects', resource: `${kind}s`, namespace, name } })
  return (
    <Chooser
      label={`Choose a ${kind}`}
      value={chosen.metadata.name}
      options={options}
      onChange={open}
    />
  )
}

/** An object's name in a heading. It includes the namespace if a workload or Service elsewhere has the same name. */
export function DistinctName({
  of,
}: {
  readonly of: Pick<KubeObject['metadata'], 'name' | 'namespace'>
}) {
  return distinctName(of, useNameIndex())
}

/** Marks the object as possibly outdated while the API doesn't respond. */
export function LastKnown() {
  const isSilent = useValue(useSession().api).state === 'silent'
  return isSilent && <Status tone="amber">Last known state</Status>
}

export function Missing({
  noun,
  target,
}: {
  readonly noun: string
  readonly target?: ObjectsTarget
}) {
  const which = target?.name ?? (target?.selector && `with ${target.selector}`)
  return <Empty>There is no {which ? `${noun} ${which}` : noun}.</Empty>
}
