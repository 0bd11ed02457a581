import {
  CaseLower,
  CircleDot,
  Command,
  Download,
  Eye,
  FileCode,
  History,
  Keyboard,
  Link,
  ListTree,
  Menu,
  Moon,
  Presentation,
  RotateCcw,
  ScanEye,
  Search,
  ServerCog,
  Settings,
  SlidersHorizontal,
  SplitSquareHorizontal,
  Sun,
} from 'lucide-react'
import { Button } from '../base/button'
import { MenuButton, type MenuEntry } from '../base/menu-button'
import { Tip } from '../base/tip'
import { small } from '../base/window-width'
import { setDialog } from '../commands/dialog-state'
import { openSplitDialog } from '../commands/machines/network-split'
import { openFilter, openSearch } from '../filter/search-tools'
import { recordLesson } from '../lessons/record/recording-state'
import { paletteStore } from '../palette/palette-state'
import { saveRun } from '../runs/save-run'
import { type NeedsCapability, needing, supported } from '../session/capabilities'
import { usePage, useSession } from '../session/owners/contexts'
import type { Page } from '../session/owners/page'
import type { Session } from '../session/owners/session'
import { stageView, toggleTables } from '../session/view/direction-state'
import { presenterStore } from '../session/view/presenter-mode'
import { type Theme, useTheme } from '../session/view/theme'
import { themeChoiceStore } from '../session/view/theme-choice'
import { openDialog } from '../session/view/ui-state'
import { viewStore } from '../session/view/view-settings'
import { xrayStore } from '../session/view/xray-state'
import { pictureActions } from '../stage/picture/picture-actions'
import { transferEntries } from '../transfer/transfer-actions'
import { welcomeAction } from '../welcome/welcome-state'
import { ClassButton } from './class-slots'
import { isPanelShown, toggleManifest, useOpenPanels } from './panels'

type Entry = MenuEntry & NeedsCapability

/**
 * The right end of the top bar: Present and the menu. Manifest is there while the editor is closed,
 * and always in a small window, where it switches between editor and stage.
 */
export function TopActions() {
  const page = usePage()
  const session = useSession()
  const theme = useTheme()
  const open = useOpenPanels()
  const hasManifestButton = small.use() || !open.includes('manifest')
  const showsManifest = isPanelShown(page, 'manifest', open)
  return (
    <fieldset className="flex items-center gap-1" aria-label="View" data-testid="view-actions">
      <ClassButton />
      {hasManifestButton && (
        <Tip text={showsManifest ? 'Hide manifest' : 'Show manifest'} keys="m">
          <Button variant="quiet" aria-pressed={showsManifest} onClick={() => toggleManifest(page)}>
            <FileCode size={15} aria-hidden /> Manifest
          </Button>
        </Tip>
      )}
      <Tip text="Presenter mode: large type and captions" keys="p">
        <Button
          variant="quiet"
          className="max-[719px]:hidden"
          data-testid="presenter-toggle"
          onClick={presenterStore(page).getState().toggle}
        >
          <Presentation size={15} aria-hidden /> Present
        </Button>
      </Tip>
      <MenuButton
        label="Menu"
        groups={() =>
          [
            runEntries(session),
            exportEntries(session),
            stageEntries(page),
            pageEntries(page, theme),
          ].map((entries) => supported(session, entries))
        }
        className="btn btn-quiet"
        testId="page-menu-toggle"
      >
        <Menu size={15} aria-hidden /> <span className="max-[479px]:hidden">Menu</span>
      </MenuButton>
    </fieldset>
  )
}

function runEntries(session: Session): readonly Entry[] {
  const { page } = session
  const confirmReset = () => setDialog(page, { kind: 'reset' })
  return needing<Entry>('runs', [
    {
      id: 'share',
      label: 'Copy link to this cluster…',
      icon: Link,
      run: () => openDialog(page, 'share'),
    },
    { id: 'save-run', label: 'Save this run…', icon: Download, run: () => saveRun(session) },
    { id: 'runs', label: 'Runs…', icon: History, run: () => openDialog(page, 'runs') },
    {
      id: 'record-lesson',
      label: 'Record a lesson',
      icon: CircleDot,
      run: () => recordLesson(page),
    },
    { id: 'reset', label: 'Reset cluster…', keys: 'r', icon: RotateCcw, run: confirmReset },
  ])
}

function exportEntries(session: Session): readonly Entry[] {
  const available = pictureActions(session).filter(({ disabled }) => !disabled)
  return [...transferEntries(session), ...available]
}

function stageEntries(page: Page): readonly Entry[] {
  const { showSystem, set } = viewStore(page).getState()
  const xray = xrayStore(page.shown).getState()
  return [
    {
      id: 'split',
      label: 'Split the network…',
      icon: SplitSquareHorizontal,
      needs: 'faults',
      run: () => openSplitDialog(page),
    },
    {
      id: 'search',
      label: 'Search by name',
      keys: '/',
      icon: Search,
      run: () => openSearch(page.shown),
    },
    { id: 'filter', label: 'Filter…', icon: SlidersHorizontal, run: () => openFilter(page.shown) },
    {
      id: 'tables',
      label: 'Tables',
      keys: 't',
      icon: ListTree,
      pressed: stageView(page) === 'tables',
      run: () => toggleTables(page),
    },
    {
      id: 'xray',
      label: 'X-ray',
      keys: 'x',
      icon: ScanEye,
      pressed: xray.on,
      isDisabled: stageView(page) !== 'machines',
      needs: 'xray',
      run: xray.toggle,
    },
    {
      id: 'system',
      label: 'Show system objects',
      icon: ServerCog,
      pressed: showSystem,
      run: () => set({ showSystem: !showSystem }),
    },
  ]
}

function pageEntries(page: Page, theme: Theme): readonly Entry[] {
  const { singleKeys, set } = viewStore(page).getState()
  const other = theme === 'dark' ? 'light' : 'dark'
  return [
    {
      id: 'palette',
      label: 'Find a command…',
      keys: 'Ctrl/Cmd + K',
      icon: Command,
      run: paletteStore(page).getState().toggle,
    },
    {
      id: 'keys',
      label: 'Keyboard shortcuts and symbols',
      keys: '?',
      icon: Keyboard,
      run: () => openDialog(page, 'keys'),
    },
    {
      id: 'single-keys',
      label: 'Single-key shortcuts',
      icon: CaseLower,
      pressed: singleKeys,
      run: () => set({ singleKeys: !singleKeys }),
    },
    { ...welcomeAction(page), icon: Eye },
    {
      id: 'theme',
      label: `Switch to ${other} theme`,
      icon: other === 'dark' ? Moon : Sun,
      run: () => themeChoiceStore(page).getState().choose(other),
    },
    { id: 'settings', label: 'Settings…', icon: Settings, run: () => openDialog(page, 'settings') },
  ]
}
