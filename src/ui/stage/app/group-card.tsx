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

/** Returns the parts of a button that shows or hides a group's objects, and sums up their health. */
function useGroupButton({ group: { id, app, nodes }, reveals }: Props) {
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
  const attributes = {
    id,
    'aria-expanded': isOpen,
    'data-testid': 'app-group',
    'data-tone': unready + missing > 0 ? 'amber' : undefined,
    onClick: toggle,
  }
  return { attributes, Icon, summary: facts.filter(Boolean).join(', ') }
}

/** The button in a namespace's heading that expands or collapses all of the namespace's objects. */
export function GroupToggle({ group }: Pick<Props, 'group'>) {
  const { attributes, Icon, summary } = useGroupButton({ group, reveals: true })
  return (
    <StageButton
      {...attributes}
      className="stage-part namespace-item app-toggle nopan"
      title={summary}
    >
      <Icon size={14} aria-hidden /> {summary} <span className="sr-only">in {group.namespace}</span>
    </StageButton>
  )
}

export function GroupCard(props: Props) {
  const { namespace, app } = props.group
  const { attributes, Icon, summary } = useGroupButton(props)
  return (
    <StageButton {...attributes} className="card app-card app-small">
      <Icon size={15} aria-hidden className="kind-icon" />
      <span className="app-lines">
        <span className="app-title">
          {app ? `${namespace} / ` : namespace && 'Namespace '}
          <b>{app ?? (namespace || 'Cluster-scoped')}</b>
        </span>{' '}
        <span className="app-detail">{summary}</span>
      </span>
    </StageButton>
  )
}
