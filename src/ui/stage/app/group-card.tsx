import { ChevronDown, ChevronRight } from 'lucide-react'
import { useMemo } from 'react'
import { formatCount } from '../../base/words'
import { kindOf } from '../../kinds/built-in-kinds'
import { graphOf } from '../../kinds/graph/source'
import { usePage, useSession } from '../../session/owners/contexts'
import { derive } from '../../session/sources/derive'
import { useValue } from '../../session/sources/hooks'
import { StageButton } from '../stage-item'
import { type Group, isWorkload, openGroupsStore } from './groups'

interface Props {
  readonly group: Group
  /** Whether opening the group scrolls to its objects. */
  readonly reveals: boolean
}

/** The button that shows or hides a group's objects, with a summary of their health. */
export function GroupCard({ group: { id, namespace, app, nodes }, reveals }: Props) {
  const page = usePage()
  const source = graphOf(useSession())
  const isOpen = openGroupsStore.use((open) => open[id] === true)
  const workloads = useMemo(() => nodes.filter(isWorkload), [nodes])
  const unreadyCount = useMemo(() => {
    const objects = workloads.map((node) => source.objectOf(node.id))
    return derive(
      objects,
      () =>
        objects
          .flatMap((object) => object.get() ?? [])
          .map((object) => kindOf(object).progress?.(object))
          .filter((progress) => progress?.label === 'ready' && progress.done < progress.desired)
          .length,
    )
  }, [source, workloads])
  const unready = useValue(unreadyCount)
  const missing = nodes.filter(({ presence }) => presence === 'missing').length
  const { revision } = (app && workloads[0]?.release) || {}
  const facts = [
    workloads.length > 0
      ? formatCount(workloads.length, 'workload')
      : formatCount(nodes.length, 'object'),
    unready > 0 && `${unready} not ready`,
    missing > 0 && formatCount(missing, 'loose end'),
    revision && `revision ${revision}`,
  ]
  const Icon = isOpen ? ChevronDown : ChevronRight
  const toggle = () => {
    if (reveals && !isOpen) page.stage?.reveal((workloads[0] ?? nodes[0]!).subject)
    openGroupsStore(page.run).setState({ [id]: !isOpen })
  }
  return (
    <StageButton
      id={id}
      className="app-card app-small"
      aria-expanded={isOpen}
      data-testid="app-group"
      data-tone={unready + missing > 0 ? 'amber' : undefined}
      onClick={toggle}
    >
      <Icon size={15} aria-hidden className="kind-icon" />
      <span className="app-lines">
        <span className="app-title">
          {app ? `${namespace} / ` : namespace && 'Namespace '}
          <b>{app ?? (namespace || 'Cluster-scoped')}</b>
        </span>{' '}
        <span className="app-detail">{facts.filter(Boolean).join(', ')}</span>
      </span>
    </StageButton>
  )
}
