import { expect, it } from 'vitest'
import { useUi } from '../session/ui-state'
import { openNewTab } from './editor-commands'
import { TABS_MAX, useTabs } from './tabs/tabs'

it('explains why New tab opens nothing at the limit of tabs', () => {
  for (let index = 1; index < TABS_MAX; index += 1) useTabs.getState().open(`${index}.yaml`, 'a: 1')
  openNewTab()
  expect(useTabs.getState().tabs).toHaveLength(TABS_MAX)
  expect(useUi.getState().notice).toMatchObject({
    tone: 'bad',
    text: '40 tabs are open. Close one of them, then open a new one.',
  })
})
