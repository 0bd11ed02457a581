// The entries of the top bar's menus.
import {
  Boxes,
  CaseLower,
  CircleDot,
  CircleHelp,
  Command,
  Download,
  Eye,
  History,
  Keyboard,
  Link,
  ListTree,
  Moon,
  Plus,
  RotateCcw,
  ScanEye,
  ScrollText,
  Search,
  ServerCog,
  Settings,
  SlidersHorizontal,
  SplitSquareHorizontal,
  Sun,
} from 'lucide-react'
import type { MenuEntry, MenuGroups } from '../base/controls/menu-button'
import { setDialog } from '../commands/dialog-state'
import { openFilter, openSearch } from '../filter/search-tools'
import { transferEntries } from '../import-export/transfer-actions'
import { recordLesson } from '../lessons/record/recording-state'
import { paletteStore } from '../palette/palette-state'
import { saveRun } from '../runs/save-run'
import { type NeedsCapability, needing, supported } from '../session/capabilities'
import type { Page } from '../session/owners/page'
import type { Session } from '../session/owners/session'
import { stageView, toggleTables } from '../session/view/direction-state'
import type { Theme } from '../session/view/theme'
import { themeChoiceStore } from '../session/view/theme-choice'
import { openDialog } from '../session/view/ui-state'
import { viewStore } from '../session/view/view-settings'
import { xrayStore } from '../session/view/xray-state'
import { openPreset } from '../setup/setup-state'
import { pictureActions } from '../stage/picture/picture-actions'
import { welcomeAction } from '../welcome/welcome-state'
import { helpAction } from './help-action'

type Entry = MenuEntry & NeedsCapability

/** What destroys the cluster comes last. */
export function clusterMenu({ page }: Session): MenuGroups {
  const open = (kind: 'add-worker' | 'split' | 'reset') => () => setDialog(page, { kind })
  const create = () => openPreset(page, undefined)
  return [
    [
      { id: 'add-worker', label: 'Add worker…', icon: Plus, run: open('add-worker') },
      { id: 'split', label: 'Split the network…', icon: SplitSquareHorizontal, run: open('split') },
    ],
    [
      { id: 'new-cluster', label: 'New cluster…', keys: 'n', icon: Boxes, run: create },
      { id: 'reset', label: 'Reset cluster…', keys: 'r', icon: RotateCcw, run: open('reset') },
    ],
  ]
}

export function shareMenu(session: Session): MenuGroups {
  const copyLink = () => openDialog(session.page, 'share')
  const run = needing<Entry>('runs', [
    { id: 'share', label: 'Copy link to this cluster…', icon: Link, run: copyLink },
    { id: 'save-run', label: 'Save this run…', icon: Download, run: () => saveRun(session) },
    ...transferEntries(session).filter(isExport),
  ])
  return [supported(session, run), pictureActions(session).filter(({ disabled }) => !disabled)]
}

const isExport = ({ id }: Entry) => id === 'export'

export function mainMenu(session: Session, theme: Theme): MenuGroups {
  const { page } = session
  const record = () => recordLesson(page)
  const runEntries = [
    ...needing<Entry>('runs', [
      { id: 'runs', label: 'Runs…', icon: History, run: () => openDialog(page, 'runs') },
      { id: 'record-lesson', label: 'Record a lesson', icon: CircleDot, run: record },
    ]),
    ...transferEntries(session).filter((entry) => !isExport(entry)),
  ]
  const groups = [runEntries, stageEntries(page), pageEntries(page, theme)]
  return groups.map((entries) => supported(session, entries))
}

function stageEntries(page: Page): readonly Entry[] {
  const { feedOpen, showSystem, set } = viewStore(page).getState()
  const xray = xrayStore(page.shown).getState()
  return [
    {
      id: 'events',
      label: 'Transcript and events',
      keys: 'e',
      icon: ScrollText,
      pressed: feedOpen,
      run: () => set({ feedOpen: !feedOpen }),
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
      label: 'Ask a question, or find a command…',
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
    { ...helpAction, icon: CircleHelp },
  ]
}
