import { presets } from '#engine/lab/spec/presets'
import { inGroup, type PageAction } from '../commands/action'
import type { Page } from '../session/owners/page'
import { openPreset } from './setup-state'

/** The page actions that open the New cluster dialog: one plain, and one for each preset. */
export function setupActions(page: Page): readonly PageAction[] {
  return inGroup('Cluster', [
    {
      id: 'new-cluster',
      label: 'New cluster…',
      keys: 'n',
      binding: 'n',
      run: () => openPreset(page, undefined),
    },
    ...presets.map(({ id, title }) => ({
      id: `new ${id}`,
      label: `New cluster: ${title}…`,
      run: () => openPreset(page, id),
    })),
  ])
}
