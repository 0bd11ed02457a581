import { inGroup, type PageAction } from '../commands/action'
import type { Session } from '../session/owners/session'
import { openFilter, openSearch } from './search-tools'

export function filterActions(session: Session): readonly PageAction[] {
  const binding = ['/', 'Shift+/']
  return inGroup('Stage', [
    { id: 'search', label: 'Search by name', keys: '/', binding, run: () => openSearch(session) },
    {
      id: 'filter',
      label: 'Filter by namespace, label, kind or state…',
      run: () => openFilter(session),
    },
  ])
}
