import { SlidersHorizontal } from 'lucide-react'
import { Suspense, useRef } from 'react'
import { Button } from '../base/controls/button'
import { lazyComponent } from '../base/loading/lazy-component'
import { useSession } from '../session/owners/contexts'
import { filterStore, isFiltering } from '../session/view/filter-state'
import { searchToolsStore } from './search-tools'

const FilterPanel = lazyComponent(() => import('./filter-panel'))

/** The button that opens the filter panel for namespaces, labels, kinds and pod states. */
export function FilterButton() {
  const session = useSession()
  const open = searchToolsStore.use((state) => state.isFilterOpen)
  const setOpen = (isFilterOpen: boolean) => searchToolsStore(session).setState({ isFilterOpen })
  const button = useRef<HTMLButtonElement>(null)
  const active = filterStore.use(isFiltering)
  return (
    <>
      <Button
        ref={button}
        icon={SlidersHorizontal}
        className="filter-button"
        aria-haspopup="dialog"
        aria-expanded={open}
        aria-label="Filter"
        data-active={active}
        data-testid="filter"
        title="Filter by namespace, label, kind or state"
        onClick={() => setOpen(!open)}
      >
        <span>Filter</span>
      </Button>
      {open && (
        <Suspense>
          <FilterPanel anchor={button} onClose={() => setOpen(false)} />
        </Suspense>
      )}
    </>
  )
}
