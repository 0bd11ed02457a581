import './stage-bar.css'
import '../filter/filter.css'
import { Suspense, useEffect, useMemo } from 'react'
import { lazyComponent } from '../base/loading/lazy-component'
import { FilterButton } from '../filter/filter-button'
import { SearchBox } from '../filter/search-box'
import { searchToolsStore } from '../filter/search-tools'
import { isSystemNamespace } from '../kinds/objects/system-namespaces'
import { trackLinkFaults } from '../kinds/wire/link-history'
import { useSession } from '../session/owners/contexts'
import type { Session } from '../session/owners/session'
import { derive } from '../session/sources/derive'
import { useValue } from '../session/sources/hooks'
import { directionStore, useStageView } from '../session/view/direction-state'
import { filterStore, isFiltering } from '../session/view/filter-state'
import { presenterStore } from '../session/view/presenter-mode'
import { xrayStore } from '../session/view/xray-state'
import { ArrangementSwitch } from '../stage/arrangement-switch'
import { FocusButton, focusToggle } from '../stage/focus/focus-button'
import { XrayButton } from '../stage/xray/xray-button'
import { DetailsButton } from './panel-buttons'

const FilterChips = lazyComponent(() => import('../filter/filter-chips'))

/** A cluster with more machines and user pods than this gets Tables, Search and Filter as buttons. */
const SMALL_CLUSTER_ITEMS_MAX = 30

/**
 * The toolbar above the stage: the switch between the views. X-ray appears
 * while it is on, and Search and Filter once the user has requested them or the cluster is large.
 * Presenter mode has the permanent buttons in the bottom bar.
 */
export function StageBar() {
  const session = useSession()
  const isPresenting = presenterStore.use((state) => state.on)
  const showsMachines = useStageView() === 'machines'
  const isXrayOn = xrayStore.use((state) => state.on)
  const isLarge = useValue(useMemo(() => isLargeCluster(session), [session])) && !isPresenting
  const isRequested = searchToolsStore.use((state) =>
    isPresenting ? state.isSearching || state.isFilterOpen : state.isRequested,
  )
  const hasFilter = filterStore.use(isFiltering)
  const hasSearch = (hasFilter && !isPresenting) || isRequested || isLarge
  const isDirected = directionStore.use((state) => !!focusToggle(state) || !!state.shown.open)
  useEffect(() => trackLinkFaults(session.lab), [session])
  return (
    <>
      {(!isPresenting || hasSearch) && (
        <search
          className="stage-bar"
          aria-label="What the stage shows"
          data-shares-line={(showsMachines && !hasSearch && !isDirected) || undefined}
        >
          {!isPresenting && <ArrangementSwitch hasTables={isLarge} />}
          {!isPresenting && <DetailsButton />}
          {showsMachines && isXrayOn && <XrayButton />}
          <span className="flex-1" />
          {!isPresenting && <FocusButton />}
          {hasSearch && <SearchBox />}
          {hasSearch && <FilterButton />}
        </search>
      )}
      <Suspense>{hasFilter && <FilterChips />}</Suspense>
    </>
  )
}

function isLargeCluster({ cluster: { nodes, pods } }: Session) {
  return derive([nodes, pods], () => {
    let count = nodes.all().length
    return (
      count > SMALL_CLUSTER_ITEMS_MAX ||
      pods.all().some(({ metadata }) => {
        if (!isSystemNamespace(metadata.namespace)) count += 1
        return count > SMALL_CLUSTER_ITEMS_MAX
      })
    )
  })
}
