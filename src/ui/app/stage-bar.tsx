import { useView } from '../session/view-settings'
import './stage-bar.css'
import '../filter/filter.css'
import { useEffect } from 'react'
import { FilterButton } from '../filter/filter-button'
import { FilterChips } from '../filter/filter-chips'
import { SearchBox } from '../filter/search-box'
import { trackLinkFaults } from '../kinds/wire/link-history'
import { useArrangement } from '../session/arrangement-state'
import { useSession } from '../session/session'
import { ArrangementSwitch } from '../stage/arrangement-switch'
import { XrayButton } from '../stage/xray/xray-button'

/** The toolbar above the stage: arrangement, X-ray, search and filter. */
export function StageBar() {
  const { lab } = useSession()
  const showsTables = useView(({ tablesOpen }) => tablesOpen)
  const showsMachines = useArrangement((state) => state.arrangement === 'machines') && !showsTables
  useEffect(() => trackLinkFaults(lab), [lab])
  return (
    <>
      <search className="stage-bar" aria-label="What the stage shows">
        <ArrangementSwitch />
        {showsMachines && <XrayButton />}
        <SearchBox />
        <FilterButton />
      </search>
      <FilterChips />
    </>
  )
}
