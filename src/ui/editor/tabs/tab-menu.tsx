import { Ellipsis } from 'lucide-react'
import { useRef } from 'react'
import { MenuButton, type MenuEntry } from '../../base/controls/menu-button'
import { type NeedsCapability, supported } from '../../session/capabilities'
import { usePage, useSession } from '../../session/owners/contexts'
import type { Page } from '../../session/owners/page'
import { removePanel, showManifest } from '../../session/view/panel-order'
import { presenterStore } from '../../session/view/presenter-mode'
import { viewStore } from '../../session/view/view-settings'
import {
  openClosedTabs,
  openNewController,
  openNewTab,
  openUrlDialog,
  reopenTab,
  requestEditorAction,
} from '../editor-commands'
import { pasteManifest } from '../paste'
import { textKind } from '../text/text-kind'
import { latestClosedTab } from './closed-tabs'
import { activeTab, exampleHintOf, tabsStore } from './tabs'

interface Props {
  onRename(): void
  onClose(): void
}

/** The editor's menu: Format, the tab actions, and all open tabs. */
export function TabMenu({ onRename, onClose }: Props) {
  const page = usePage()
  const session = useSession()
  const picker = useRef<HTMLInputElement>(null)
  const pick = (isDirectory: boolean) => {
    picker.current?.toggleAttribute('webkitdirectory', isDirectory)
    picker.current?.click()
  }
  const groups = () => {
    const tabEntries: (MenuEntry & NeedsCapability)[] = [
      { id: 'new-tab', label: 'New manifest', run: () => openNewTab(page) },
      { id: 'paste-manifest', label: 'Paste a manifest', run: () => void pasteManifest(page) },
      {
        id: 'new-controller',
        needs: 'xray',
        label: 'New controller',
        run: () => openNewController(page),
      },
      { id: 'open-files', label: 'Open files…', run: () => pick(false) },
      { id: 'open-folder', label: 'Open folder…', run: () => pick(true) },
      { id: 'open-url', label: 'Open from URL…', run: () => openUrlDialog(page) },
      { id: 'rename-tab', label: 'Rename…', keys: 'F2', run: onRename },
      { id: 'close-tab', label: 'Close tab', keys: 'Del', run: onClose },
      ...closedEntries(page),
    ]
    const offered = [manifestEntries(page), tabEntries].map((entries) =>
      supported(session, entries),
    )
    return [...offered, hideEntries(page), openTabEntries(page)]
  }
  return (
    <>
      <MenuButton
        label="Editor menu"
        groups={groups}
        className="btn btn-quiet size-7 px-0 text-muted"
        testId="tab-menu"
      >
        <Ellipsis size={15} aria-hidden />
      </MenuButton>
      <input
        ref={picker}
        type="file"
        multiple
        className="hidden"
        tabIndex={-1}
        aria-hidden
        onChange={async (event) => {
          const input = event.currentTarget
          const files = [...(input.files ?? [])]
          await (await import('../files/open-chosen')).openPicked(session, files)
          input.value = ''
        }}
        data-testid="file-input"
      />
    </>
  )
}

function manifestEntries(page: Page): readonly (MenuEntry & NeedsCapability)[] {
  const tab = activeTab(tabsStore(page).getState())
  if (textKind(tab) !== 'manifest' && !tab.app) return []
  const run = () => requestEditorAction(page, 'format')
  return [{ id: 'format', label: 'Format', keys: 'Shift + Alt + F', run }]
}

function closedEntries(page: Page): readonly MenuEntry[] {
  const last = latestClosedTab(page)
  if (!last) return []
  return [
    { id: 'reopen-tab', label: `Reopen ${last.tab.name}`, run: () => reopenTab(page, last) },
    { id: 'closed-tabs', label: 'Closed tabs…', run: () => openClosedTabs(page) },
  ]
}

function hideEntries(page: Page): readonly MenuEntry[] {
  const tab = activeTab(tabsStore(page).getState())
  const hideHint = () => tabsStore(page).getState().dismissHint(tab.id)
  const hideManifest = () => {
    if (presenterStore(page).getState().on) removePanel(page, 'manifest')
    else viewStore(page).getState().set({ editorOpen: false })
  }
  return [
    ...(exampleHintOf(tab) ? [{ id: 'hide-hint', label: 'Hide hint', run: hideHint }] : []),
    { id: 'hide-manifest', label: 'Hide manifest', keys: 'm', run: hideManifest },
  ]
}

function openTabEntries(page: Page): readonly MenuEntry[] {
  const { tabs, active, show } = tabsStore(page).getState()
  if (tabs.length === 1) return []
  return tabs.map(({ id, name }) => ({
    id: `tab ${id}`,
    label: name,
    pressed: id === active,
    run: () => {
      show(id)
      showManifest(page)
    },
  }))
}
