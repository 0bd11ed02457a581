// The table of what the page saves in the browser, and access to the settings among it.
import type { ClusterSpec } from '#engine/lab/spec/spec'
import { studentScope } from './modes/class-mode'
import { isEmbedded } from './modes/embedded'

interface Saved {
  /** `sessionStorage` ends with the browser tab. All tabs share the other two. */
  readonly in: 'localStorage' | 'sessionStorage' | 'IndexedDB'
  /** What follows `kubarium.` in the key. The default is the row's name. Never change a released key. */
  readonly key?: string
}

/** A JSON value in `localStorage`. */
const setting = <T>(initial: T, key?: string) => ({ in: 'localStorage', key, initial }) as const

/** `docs/develop/stored-formats.md` says what a new row needs. */
const SAVED = {
  /** Whether system pods are shown. */
  showSystem: setting(false),
  editorOpen: setting(true),
  /** Whether the transcript is open. */
  feedOpen: setting(false),
  /** Whether the timeline is shown beside the clock. */
  timelineOpen: setting(true),
  /** Whether the tree and tables replace the stage. */
  tablesOpen: setting(false, 'twinOpen'),
  tablesTab: setting('tree', 'twinTab'),
  /** Whether changes in the cluster are announced to screen readers. */
  announces: setting(true),
  /** Whether a speed of 1 means Auto. A run records only the speed. */
  isAuto: setting(true, 'auto'),
  lineNotes: setting(true),
  vimKeys: setting(false),
  /** Whether a printable key without Ctrl or Cmd can be a shortcut (WCAG 2.1.4). */
  singleKeys: setting(true),
  /** Whether a notice stays until the user hides it (WCAG 2.2.1). */
  keepsNotices: setting(false),
  theme: setting<'system' | 'light' | 'dark'>('system'),
  /** `machines` or `app`. The earlier `ownership` and `traffic` open App, also in links and run files. */
  arrangement: setting('machines'),
  minimap: setting(true),
  /** Whether the stage pans to each newly selected item. */
  follow: setting(false),
  /** This and the other sizes are in pixels. */
  manifestWidth: setting<number | undefined>(undefined, 'size.manifest'),
  /** The side panel's width without a lesson or an editor, until `panelWidths` has `details`. */
  inspectorWidth: setting<number | undefined>(undefined, 'size.inspector'),
  /** The widths of the left panel for other work than a manifest. */
  panelWidths: setting<{ readonly [work: string]: number } | undefined>(undefined, 'size.panels'),
  /**
   * The window's width and the panels for which the user last dragged a width. With any others, a
   * stored width shrinks to leave the stage its room, and stays stored.
   */
  draggedFor: setting('', 'size.dragged'),
  terminalHeight: setting<number | undefined>(undefined, 'size.terminal'),
  /** Like `draggedFor`, for the terminal's height. */
  heightDraggedFor: setting('', 'size.heightDragged'),
  /** The ids of the palette's recent commands, newest first. */
  recentCommands: setting<readonly string[]>([], 'palette.recent'),
  /**
   * `done` has the finished parts of the first visit's guide, and is undefined once that has ended.
   * Any stored value means that the first visit is over. `seen` is written for older versions.
   */
  welcome: setting<{
    readonly seen?: boolean
    readonly done?: readonly string[] | undefined
    readonly isDemoRemovable?: boolean | undefined
  }>({}, 'tour'),
  /** The shell's history, oldest first. */
  typedLines: setting<readonly string[]>([]),
  /** The hosts from which the user allows downloads. */
  downloadSites: setting<unknown>([]),
  /** The cluster that a new browser tab starts. It never has `nodes`. */
  spec: setting<Partial<ClusterSpec> | undefined>(undefined),
  progress: setting<unknown>(undefined, 'lessons'),
  /**
   * A `Membership` for each student who has joined a class in this browser, by its `scope`. One
   * without a scope is stored by its class's code, and uses the class's id as its scope.
   */
  memberships: setting<unknown>(undefined),
  /** The scope of the student who uses this browser now. */
  student: setting(''),
  /** The lesson that a student of a class has open, as a destination's text. */
  classLesson: setting(''),
  /** A random id with which the students of this browser share one vote. */
  browser: setting(''),
  /** The only manifest of versions without tabs. It is never written, and read only if there are no tabs. */
  manifest: setting<string | undefined>(undefined),

  /** On a real cluster, these three are in `sessionStorage`. A tab's id follows the second key. */
  editorTabs: { in: 'localStorage', key: 'editor.tabs' },
  editorTab: { in: 'localStorage', key: 'editor.tab.' },
  /** The time at which the tab was closed follows the key, and then its id. */
  closedTab: { in: 'localStorage', key: 'editor.closed.' },

  /** A teacher's record of the students. The class's id follows the key. */
  room: { in: 'localStorage', key: 'room.' },

  /** A student's attempts at a packaged exam, across the platform's own attempts. A hash follows the key. */
  examAttempts: { in: 'localStorage', key: 'attempts.' },

  /** The id of the run that a reload resumes. */
  run: { in: 'sessionStorage' },
  /** That id, followed by the name of the run's worker. */
  engine: { in: 'sessionStorage' },
  /** The lesson that a reload continues. */
  lesson: { in: 'sessionStorage' },
  /** The example that a reload plays again, in front of that. */
  example: { in: 'sessionStorage' },
  /** The marks of the lesson that is being recorded. */
  recording: { in: 'sessionStorage' },
  /** The token of `kubarium attach`. */
  attach: { in: 'sessionStorage' },
  /** The scope of the student whom a reload continues as. */
  seat: { in: 'sessionStorage' },
  /** The secret of `kubarium class`. */
  teacher: { in: 'sessionStorage' },
  /** What the teacher has asked, and where the class was brought. */
  teaching: { in: 'sessionStorage' },
  /** The values that have reached a learning platform. The attempt's id follows the key. */
  confirmed: { in: 'sessionStorage', key: 'confirmed.' },

  /** Runs and the proofs of a lesson's steps, in an object store of this name. */
  runs: { in: 'IndexedDB' },
} as const satisfies { readonly [name: string]: Saved & { readonly initial?: unknown } }

type Table = typeof SAVED

export type Settings = {
  readonly [Name in keyof Table as Table[Name] extends { readonly initial: unknown }
    ? Name
    : never]: Table[Name] extends { readonly initial: infer T } ? T : never
}
export type SettingName = keyof Settings

/** A student's work in a class is stored apart, so that no private tab or run can reach the teacher. */
const classScope = studentScope && `kubarium-class-${studentScope}`
/** The rows that are the same inside and outside a class. */
const OUTSIDE_CLASS: readonly (keyof Table)[] = [
  'memberships',
  'student',
  'browser',
  'seat',
  'theme',
  'announces',
  'vimKeys',
  'singleKeys',
  'keepsNotices',
]

/** The name of the IndexedDB database, and the first part of each key in `localStorage`. */
export let storageName = classScope ?? 'kubarium'

/** Gives the document stored data of its own. Call it before a page is created. */
export function scopeStorage(scope: string): void {
  storageName = `kubarium-${scope}`
}

export function storageKey(name: keyof Table): string {
  const { in: storage, key = name }: Saved = SAVED[name]
  if (storage === 'IndexedDB') return key
  if (classScope) return `${OUTSIDE_CLASS.includes(name) ? 'kubarium' : classScope}.${key}`
  const isScoped = storage === 'localStorage' && name !== 'examAttempts'
  return `${isScoped ? storageName : 'kubarium'}.${key}`
}

/** Returns `localStorage`. Throws if the browser denies access to it, and always in an embedded page. */
export function browserStorage(): Storage {
  if (isEmbedded) throw new Error('an embedded page keeps nothing')
  return localStorage
}

export const initialSetting = <Name extends SettingName>(name: Name): Settings[Name] =>
  SAVED[name].initial as Settings[Name]

/** Returns the initial value if the setting is missing or storage is unavailable. */
export function readSetting<Name extends SettingName>(name: Name): Settings[Name] {
  try {
    const text = browserStorage().getItem(storageKey(name))
    return text === null ? initialSetting(name) : JSON.parse(text)
  } catch {
    return initialSetting(name)
  }
}

/** Whether `localStorage` has a value for that row. */
export function hasSaved(name: keyof Table): boolean {
  try {
    return browserStorage().getItem(storageKey(name)) !== null
  } catch {
    return false
  }
}

/** Returns false if storage is full or unavailable. */
export function writeSetting<Name extends SettingName>(name: Name, value: Settings[Name]): boolean {
  try {
    browserStorage().setItem(storageKey(name), JSON.stringify(value))
    return true
  } catch {
    return false
  }
}

/** False if `localStorage` is full or unavailable. */
export function canWriteSettings(): boolean {
  try {
    browserStorage().setItem(`${storageName}.`, '')
    browserStorage().removeItem(`${storageName}.`)
    return true
  } catch {
    return false
  }
}

/** Removes every setting from `localStorage`. Values that were already read stay in effect. */
export function clearSettings(): void {
  try {
    const storage = browserStorage()
    const names = Object.keys(storage).filter((name) => name.startsWith(`${storageName}.`))
    for (const name of names) storage.removeItem(name)
  } catch {
    // Storage is unavailable, so there is nothing to clear.
  }
}
