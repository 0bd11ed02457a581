import type { LucideIcon } from 'lucide-react'
import type { NeedsCapability } from '../session/capabilities'

/** An action that the user can trigger by keyboard, command palette, menu or button. */
export interface UiAction extends NeedsCapability {
  /** The action's id. It must be stable, because the palette saves recently used actions by id. */
  readonly id: string
  readonly label: string
  readonly icon?: LucideIcon
  /** The keyboard shortcut, as displayed to the user: `Ctrl/Cmd + K`. */
  readonly keys?: string
  /** The reason why the action is unavailable. Undefined if it is enabled. */
  readonly disabled?: string
  /** Set for an entry of Add. `term` is Kubernetes' word for it, and `target` an object's name. */
  readonly addition?: { readonly id: string; readonly term: string; readonly target?: string }
  run(): void
}

/** An action of the page or of one of its features, rather than of a single object. */
export interface PageAction extends UiAction {
  /** The heading under which the page action is listed, such as `Time`. */
  readonly group: string
  /**
   * The shortcut in tinykeys syntax: `$mod+KeyK`. Undefined if there is none, or the feature binds
   * it itself.
   */
  readonly binding?: string | readonly string[]
  /**
   * The description for the keyboard help, if `label` changes with the state. Defaults to `label`.
   */
  readonly help?: string
  /** Other words by which the command palette finds the action, separated by spaces. */
  readonly keywords?: string
  /** The word for what the action changes, which a query needs for Enter to run it. Undefined if none is needed. */
  readonly objectName?: string
}

/** The section of a subject's menu in which an action is listed. */
export type ActionSection =
  | 'look'
  | 'power'
  | 'provider'
  | 'network'
  | 'node'
  | 'pod'
  | 'scale'
  | 'object'
  | 'common'
  | 'more'

/** An action on one subject: a machine, a pod or any other object. */
export interface ObjectAction extends UiAction {
  readonly icon: LucideIcon
  readonly section: ActionSection
  readonly danger?: boolean
  /**
   * Whether the action targets the selected object's owner. It then appears in the object's menu,
   * but not among its inspector buttons.
   */
  readonly owner?: boolean
  /** Whether the action is common enough to get its own button in the inspector. */
  readonly primary?: boolean
  /** Whether a long menu lists the action directly, rather than under More. Defaults to `primary`. */
  readonly common?: boolean
  /** Whether the action needs the inspector, editor, terminal or Explain, which the player lacks. */
  readonly opensPanel?: boolean
  /** The items of a submenu. If set, `run` does nothing. */
  readonly children?: readonly ObjectAction[]
}

/** Creates a menu entry that opens a submenu. */
export function submenu(
  entry: Omit<ObjectAction, 'run' | 'children'>,
  children: readonly ObjectAction[],
): ObjectAction {
  return { ...entry, children, run: () => undefined }
}

/** Sets the `group` of each action. */
export function inGroup(
  group: string,
  actions: readonly Omit<PageAction, 'group'>[],
): readonly PageAction[] {
  return actions.map((action) => ({ ...action, group }))
}
