// On a phone, healthy masters share one card until the user opens it.
import './machine.css'
import { ChevronDown, ChevronUp, Circle, Crown } from 'lucide-react'
import { useMemo } from 'react'
import { viewsOf } from '../../kinds/cluster/views'
import { componentCatalog } from '../../kinds/machine/component-catalog'
import { componentNames } from '../../kinds/machine/components'
import { isEtcdSteady, quorumView } from '../../kinds/machine/etcd'
import { componentsOn } from '../../marks/machine-hooks'
import { useCurtain } from '../../session/curtain-state'
import { derive } from '../../session/derive'
import { useValue } from '../../session/hooks'
import { type Session, useSession } from '../../session/session'
import { hidesMachineFaults, spoilers } from '../../session/spoilers'
import { useStory } from '../../session/story-state'
import { useStageContext } from '../stage-context'
import { StageButton } from '../stage-item'

function hasHealthyMasters(session: Session): boolean {
  const state = session.lab.get()
  if (!state || state.isInferred || hidesMachineFaults() || !isEtcdSteady(state)) return false
  const masters = state.machines.filter(({ role }) => role === 'master')
  const nodeReady = viewsOf(session).nodeReady.get()
  return (
    masters.length > 1 &&
    masters.every(
      (master) =>
        nodeReady[master.id] === 'True' &&
        master.links.length === 0 &&
        componentsOn(session, master).every(({ state }) => state === 'running'),
    )
  )
}

/** Returns whether the masters may be folded: they are healthy, and no story points at them. */
export function useCanFoldMasters(isPhone: boolean): boolean {
  const session = useSession()
  const source = useMemo(() => {
    const { nodeReady, components } = viewsOf(session)
    const sources = isPhone ? [session.lab, nodeReady, components, spoilers] : []
    return derive(sources, () => isPhone && hasHealthyMasters(session))
  }, [session, isPhone])
  const hasStory = useStory((state) => state.request !== undefined)
  return useValue(source) && !hasStory
}

export function FoldedMasters() {
  const { lab } = useSession()
  const { masters, hiddenMasters = masters, etcd } = useStageContext().model
  const { isOpen, toggle } = useCurtain()
  const source = useMemo(() => derive([lab], () => quorumView(lab.get()!).leader?.machine), [lab])
  const leader = useValue(source)
  const Chevron = isOpen ? ChevronUp : ChevronDown
  const names = componentNames.filter((name) => name !== 'etcd' || etcd.length === 0)
  return (
    <StageButton
      id="curtain"
      className="entrance folded-masters nopan"
      aria-expanded={isOpen}
      data-testid="folded-masters"
      onClick={toggle}
    >
      <span>
        <b className="mr-auto font-semibold">{hiddenMasters.length} masters, healthy</b>
        <Crown size={13} role="img" aria-label="etcd leader" className="text-amber" />
        <span className="text-xs text-muted">{leader}</span>
        <Chevron size={16} aria-hidden />
      </span>
      <span hidden={isOpen}>
        {names.map((name) => (
          <span key={name} className="component grow" data-state="running">
            <Circle aria-hidden className="component-state" />
            {componentCatalog[name].label}
          </span>
        ))}
      </span>
    </StageButton>
  )
}
