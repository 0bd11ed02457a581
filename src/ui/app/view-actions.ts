import { inGroup, type PageAction } from '../commands/action'
import { browserAction } from '../commands/browser/browser-action'
import { nextVisit, shownStream } from '../commands/visitors'
import type { Page } from '../session/owners/page'
import { type Arrangement, arrangements } from '../session/view/arrangement-state'
import { showChart } from '../session/view/chart-state'
import {
  chooseView,
  nextArrangement,
  stageView,
  toggleTables,
} from '../session/view/direction-state'
import { presenterStore } from '../session/view/presenter-mode'
import { type ThemeChoice, themeChoiceStore } from '../session/view/theme-choice'
import { openDialog } from '../session/view/ui-state'
import { viewStore } from '../session/view/view-settings'
import { helpAction } from './help-action'
import { isPanelShown, toggleManifest, toggleTerminal } from './panels'

const ARRANGEMENT_LABELS: { readonly [arrangement in Arrangement]: string } = {
  machines: 'View by machine',
  app: 'View the app: its objects, ownership and traffic',
}

const THEME_LABELS: { readonly [choice in ThemeChoice]: string } = {
  light: 'Theme: light',
  dark: 'Theme: dark',
  system: 'Theme: same as system',
}

/** The page actions of the View group: arrangement, panels, theme and dialogs. */
export function viewActions(page: Page): readonly PageAction[] {
  return inGroup('View', [
    ...arrangementActions(page),
    ...panelActions(page),
    ...themeAndDialogActions(page),
  ])
}

type ViewAction = Omit<PageAction, 'group'>

function arrangementActions(page: Page): readonly ViewAction[] {
  const choices = arrangements.map((item) => ({
    id: `arrange ${item}`,
    label: ARRANGEMENT_LABELS[item],
    disabled: item === stageView(page) ? 'Current view' : undefined,
    run: () => chooseView(page, item),
  }))
  const next = { id: 'arrange next', label: 'Next view: Machines or App', keys: 'a' }
  return [...choices, { ...next, binding: 'a', run: () => nextArrangement(page) }]
}

function panelActions(page: Page): readonly ViewAction[] {
  const view = viewStore(page).getState()
  const presenter = presenterStore(page).getState()
  return [
    {
      id: 'tables',
      label: stageView(page) === 'tables' ? 'Back to the stage' : 'Show tree and tables',
      help: 'Switch between stage and tables',
      keys: 't',
      binding: 't',
      run: () => toggleTables(page),
    },
    {
      id: 'presenter',
      label: presenter.on ? 'Exit presenter mode' : 'Presenter mode',
      help: 'Presenter mode',
      keys: 'p',
      binding: 'p',
      run: presenter.toggle,
    },
    {
      id: 'manifest',
      label: isPanelShown(page, 'manifest') ? 'Hide manifest' : 'Show manifest',
      help: 'Show or hide the manifest',
      keys: 'm',
      binding: 'm',
      run: () => toggleManifest(page),
    },
    {
      id: 'terminal',
      label: isPanelShown(page, 'terminal') ? 'Hide terminal' : 'Open a terminal',
      help: 'Open or hide the terminal',
      keys: '`',
      binding: 'Backquote',
      needs: 'terminal',
      run: () => toggleTerminal(page),
    },
    {
      id: 'browser',
      label: 'Open the browser',
      keywords: 'web page url address',
      needs: 'traffic',
      run: () => {
        const session = page.shown
        const shown = session.lab.get()?.browser ?? shownStream(session) ?? nextVisit(session)
        browserAction(session, shown?.url ?? 'localhost:8080').run()
      },
    },
    {
      id: 'events',
      label: view.feedOpen ? 'Hide the transcript and events' : 'Show the transcript and events',
      help: 'Show or hide events',
      keys: 'e',
      binding: 'e',
      run: () => view.set({ feedOpen: !view.feedOpen }),
    },
    { id: 'chart', label: 'Enlarge the timeline', needs: 'runs', run: () => showChart(page) },
    {
      id: 'system',
      label: view.showSystem ? 'Hide system objects' : 'Show system objects',
      run: () => view.set({ showSystem: !view.showSystem }),
    },
  ]
}

function singleKeysAction(page: Page): ViewAction {
  const { singleKeys, set } = viewStore(page).getState()
  return {
    id: 'single-keys',
    label: `Turn single-key shortcuts ${singleKeys ? 'off' : 'on'}`,
    run: () => set({ singleKeys: !singleKeys }),
  }
}

function themeAndDialogActions(page: Page): readonly ViewAction[] {
  const { theme: chosen, choose } = themeChoiceStore(page).getState()
  const themes = (['light', 'dark', 'system'] as const).map((theme) => ({
    id: `theme ${theme}`,
    label: THEME_LABELS[theme],
    disabled: chosen === theme ? 'Current theme' : undefined,
    run: () => choose(theme),
  }))
  return [
    ...themes,
    singleKeysAction(page),
    { id: 'settings', label: 'Settings…', run: () => openDialog(page, 'settings') },
    helpAction,
    {
      id: 'keys',
      label: 'Keyboard shortcuts and symbols',
      keys: '?',
      binding: ['?', 'Shift+?'],
      run: () => openDialog(page, 'keys'),
    },
  ]
}
