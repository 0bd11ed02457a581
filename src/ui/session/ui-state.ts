import { sessionStore } from '../base/stores'

/** A menu item for a subject that did not fit on the stage. */
export interface MenuChoice {
  readonly subject: Subject
  readonly label: string
}

/**
 * Something that the user can select. `key` depends on `kind`:
 * - `machine`: the machine's id
 * - `component`: `machine/component`, such as `worker-1/kubelet`
 * - `pod`, `service`, `deployment`: `namespace/name`
 * - `object`: any other object's API path, from `subjectOfPath`:
 *   `/apis/apps/v1/namespaces/default/replicasets/web-1`
 * - `wire`: `kind:from>to`, such as `entrance:lb-1>master-2` or
 *   `endpoint:default/web>default/web-1`; or `call:` and the ID of a call's edge
 * - `graph`: the ID of a draft, or of a loose end's target, such as `Secret default/token`
 */
export interface Subject {
  readonly kind:
    | 'machine'
    | 'component'
    | 'pod'
    | 'service'
    | 'deployment'
    | 'object'
    | 'wire'
    | 'provider'
    | 'graph'
  readonly key: string
}

export interface OpenMenu {
  /**
   * The machine or object whose actions the menu lists. If undefined, the menu lists `choices`,
   * which the user can open in the inspector.
   */
  readonly subject?: Subject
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
  /** When the notice was posted, as `performance.now()`. */
  readonly atMs: number
}

export const CLASS_DIALOGS = ['lesson-link', 'save-result', 'results', 'lesson-error'] as const
type ClassDialog = (typeof CLASS_DIALOGS)[number]

/** The current selection, menu, dialog and notice. All are reset with the session. */
export interface UiState {
  readonly selection?: Subject
  readonly menu?: OpenMenu
  readonly dialog?:
    | 'set-up'
    | 'keys'
    | 'settings'
    | 'runs'
    | 'share'
    | 'compare'
    | 'learn'
    | 'open-url'
    | 'export'
    | 'copy'
    | 'copy-report'
    | ClassDialog
  /** The notice that reports the outcome of the latest action. */
  readonly notice?: Notice
  select(subject: Subject | undefined): void
  openMenu(menu: OpenMenu | undefined): void
  openDialog(dialog: UiState['dialog']): void
  notify(text: string, tone?: Notice['tone']): void
}

let lastNoticeId = 0

export const useUi = sessionStore<UiState>((set) => ({
  select: (selection) => set({ selection }),
  // A draft or a loose end has no actions, so it opens in the inspector instead.
  openMenu: (menu) => set(menu?.subject?.kind === 'graph' ? { selection: menu.subject } : { menu }),
  openDialog: (dialog) => set({ dialog }),
  notify: (text, tone = 'plain') => {
    lastNoticeId += 1
    const notice = { id: lastNoticeId, tone, text, atMs: performance.now() }
    set({ notice })
  },
}))

export function sameSubject(a: Subject | undefined, b: Subject | undefined): boolean {
  return a?.kind === b?.kind && a?.key === b?.key
}
