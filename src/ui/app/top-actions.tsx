import {
  Command,
  Download,
  Eye,
  History,
  Keyboard,
  Link,
  Moon,
  ServerCog,
  Settings,
  Sun,
} from 'lucide-react'
import { MenuButton, type MenuEntry } from '../base/menu-button'
import { usePresenter } from '../base/presenter-mode'
import { useTheme } from '../base/theme/theme'
import { useThemeChoice } from '../base/theme/theme-choice'
import { Tip } from '../base/tip'
import { usePalette } from '../palette/palette-state'
import { saveRun } from '../runs/save-run'
import { useSession } from '../session/session'
import { useUi } from '../session/ui-state'
import { useView } from '../session/view-settings'
import { useTour } from '../tour/tour-state'

/**
 * The items of the top bar's menu: actions that are needed less often than the buttons beside it.
 */
function useEntries(): readonly MenuEntry[] {
  const session = useSession()
  const openDialog = useUi((state) => state.openDialog)
  const { showSystem, set } = useView()
  const theme = useTheme()
  const other = theme === 'dark' ? 'light' : 'dark'
  const startTour = useTour((state) => state.start)
  const resumes = useTour((state) => state.step > 0)
  return [
    {
      id: 'palette',
      label: 'Find a command…',
      keys: 'Ctrl/Cmd + K',
      icon: Command,
      run: usePalette.getState().toggle,
    },
    {
      id: 'keys',
      label: 'Keyboard shortcuts and symbols',
      keys: '?',
      icon: Keyboard,
      run: () => openDialog('keys'),
    },
    {
      id: 'tour',
      label: resumes ? 'Resume tour' : 'Take a tour',
      icon: Eye,
      run: startTour,
    },
    {
      id: 'theme',
      label: `Switch to ${other} theme`,
      icon: other === 'dark' ? Moon : Sun,
      run: () => useThemeChoice.getState().choose(other),
    },
    {
      id: 'system',
      label: 'Show system objects',
      icon: ServerCog,
      pressed: showSystem,
      run: () => set({ showSystem: !showSystem }),
    },
    {
      id: 'share',
      label: 'Copy link to this cluster…',
      icon: Link,
      run: () => openDialog('share'),
    },
    { id: 'save-run', label: 'Save this run…', icon: Download, run: () => saveRun(session) },
    { id: 'runs', label: 'Runs…', icon: History, run: () => openDialog('runs') },
    { id: 'settings', label: 'Settings…', icon: Settings, run: () => openDialog('settings') },
  ]
}

/** The right end of the top bar: the Manifest, Present and Copy link buttons and the menu. */
export function TopActions() {
  const { editorOpen, set } = useView()
  const togglePresenter = usePresenter((state) => state.toggle)
  const entries = useEntries()
  return (
    <fieldset className="flex items-center gap-1.5" aria-label="View" data-testid="view-actions">
      <Tip text={editorOpen ? 'Hide manifest' : 'Show manifest'} keys="m">
        <button
          type="button"
          className="btn"
          aria-pressed={editorOpen}
          onClick={() => set({ editorOpen: !editorOpen })}
        >
          Manifest
        </button>
      </Tip>
      <Tip text="Presenter mode: large type and captions" keys="p">
        <button
          type="button"
          className="btn max-[479px]:hidden"
          data-testid="presenter-toggle"
          onClick={togglePresenter}
        >
          Present
        </button>
      </Tip>
      <Tip text="Share this cluster as a link">
        <button
          type="button"
          className="btn max-[479px]:hidden"
          data-testid="share-toggle"
          onClick={() => useUi.getState().openDialog('share')}
        >
          Copy link
        </button>
      </Tip>
      <MenuButton label="Menu" entries={entries} testId="page-menu-toggle" />
    </fieldset>
  )
}
