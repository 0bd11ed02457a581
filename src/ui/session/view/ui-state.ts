import { escapeDirectionControls } from '../../base/direction-controls'
import { small } from '../../base/window-width'
import type { Page } from '../owners/page'
import { pageStore, runStore } from '../owners/stores'
import type { Subject } from '../subject'
import type { NarratorMessage } from './offer'
import { raisePanel } from './panel-order'

/** A menu item for a subject that did not fit on the stage. */
export interface MenuChoice {
  readonly subject: Subject
  readonly label: string
}

export interface OpenMenu {
  /**
   * The machine or object whose actions the menu lists. If undefined, the menu lists `choices`,
   * which the user can open in Details.
   */
  readonly subject?: Subject
  /** The id of one of the subject's submenus, to list only its actions. */
  readonly submenu?: string
  readonly choices?: readonly MenuChoice[]
  /** The menu's position in the viewport, in CSS pixels. */
  readonly x: number
  readonly y: number
  /** The element that gets keyboard focus back when the menu closes. */
  readonly opener: HTMLElement | null
}

export interface Notice {
  readonly id: number
  readonly tone: 'plain' | 'good' | 'bad'
  readonly text: string
  readonly action?: NarratorMessage['action']
  /** When the notice was posted, as `performance.now()`. */
  readonly atMs: number
  /** The session in which the reported action happened. Undefined if the notice reports none. */
  readonly sessionId?: number
}

export const HOMEWORK_DIALOGS = ['lesson-link', 'save-result', 'results', 'lesson-error'] as const
type HomeworkDialog = (typeof HOMEWORK_DIALOGS)[number]

export type Dialog =
  | 'set-up'
  | 'keys'
  | 'settings'
  | 'runs'
  | 'share'
  | 'compare'
  | 'learn'
  | 'examples'
  | 'workshop'
  | 'open-url'
  | 'closed-tabs'
  | 'export'
  | 'copy'
  | 'copy-report'
  | 'what-if'
  | 'class'
  | HomeworkDialog

interface UiState {
  readonly selection?: Subject
  /** Whether the user has asked for Details, which then opens the side panel. */
  readonly wantsDetails?: boolean
  readonly menu?: OpenMenu
}

/** The selection stays when the run shows another moment, and the menu closes. */
export const uiStore = runStore<UiState>(
  () => ({}),
  (store, run) => run.subscribe(() => store.setState({ menu: undefined })),
)

/** The open dialog. It stays when another moment is shown, and closes when another cluster starts. */
export const dialogStore = pageStore<{ readonly dialog?: Dialog }>(
  () => ({}),
  (store, page) => {
    let { run } = page
    page.subscribe(() => {
      if (page.run !== run) store.setState({ dialog: undefined })
      run = page.run
    })
  },
)

/** The outcome of the latest action. */
export const noticeStore = pageStore<{ readonly notice?: Notice }>(() => ({}))

/** Highlights a subject. Details shows it too, if the side panel is open. */
export function select(page: Page, selection: Subject | undefined): void {
  if (selection && !small.matches()) raisePanel(page, 'inspector')
  uiStore(page.run).setState(selection ? { selection } : { selection, wantsDetails: false })
}

/** Selects a subject, and opens the side panel on its Details. */
export function showDetails(page: Page, selection: Subject): void {
  raisePanel(page, 'inspector')
  uiStore(page.run).setState({ selection, wantsDetails: true })
}

export function openMenu(page: Page, menu: OpenMenu | undefined): void {
  uiStore(page.run).setState({ menu })
}

export function openDialog(page: Page, dialog: Dialog | undefined): void {
  dialogStore(page).setState({ dialog })
}

let lastNoticeId = 0

export function notify(page: Page, text: string, tone: Notice['tone'] = 'plain'): void {
  postNotice(page, { text, tone })
}

export function postNotice(page: Page, content: Pick<Notice, 'text' | 'tone' | 'action'>): void {
  lastNoticeId += 1
  const text = escapeDirectionControls(content.text)
  noticeStore(page).setState({
    notice: { ...content, text, id: lastNoticeId, atMs: performance.now() },
  })
}
