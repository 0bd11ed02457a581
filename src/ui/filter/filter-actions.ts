import { inGroup, type PageAction } from '../commands/action'
import { openFilter, openSearch } from './search-tools'

export function filterActions(): readonly PageAction[] {
  const binding = ['/', 'Shift+/']
  return inGroup('Stage', [
    { id: 'search', label: 'Search by name', keys: '/', binding, run: openSearch },
    { id: 'filter', label: 'Filter by namespace, label, kind or state…', run: openFilter },
  ])
}
