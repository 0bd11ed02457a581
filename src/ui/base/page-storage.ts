// Where a page keeps what outlives it. An example's page has the same interface, in memory.
import { isAttachUrl } from './modes/attach-mode'
import {
  browserStorage,
  initialSetting,
  readSetting,
  type SettingName,
  type Settings,
  writeSetting,
} from './saved-data'
import { sessionItems } from './session-items'

/** Strings by key. Each method throws if storage is blocked, and `setItem` also if it is full. */
export interface Items extends Pick<Storage, 'getItem' | 'setItem' | 'removeItem'> {
  keys(): readonly string[]
}

export interface PageStorage {
  /** The editor's open and closed tabs. */
  readonly tabs: Items
  /** What a reload of this browser tab continues. */
  readonly session: Pick<Items, 'getItem'>
  /** False for a setting that belongs to the user's own page, which has to write it. */
  ownsSetting(name: SettingName): boolean
  readSetting<Name extends SettingName>(name: Name): Settings[Name]
  writeSetting<Name extends SettingName>(name: Name, value: Settings[Name]): void
}

/**
 * The tabs of a real cluster may hold its objects and new Secret values. They end with the browser
 * tab, so that they reach neither the simulator nor a later `kubarium attach` on the same port.
 */
const tabStorage = (): Storage => (isAttachUrl() ? sessionStorage : browserStorage())

export const storageInBrowser: PageStorage = {
  tabs: {
    getItem: (key) => tabStorage().getItem(key),
    setItem: (key, value) => tabStorage().setItem(key, value),
    removeItem: (key) => tabStorage().removeItem(key),
    keys: () => Object.keys(tabStorage()),
  },
  session: sessionItems,
  ownsSetting: () => true,
  readSetting,
  writeSetting,
}

function itemsInMemory(): Items {
  const items = new Map<string, string>()
  return {
    getItem: (key) => items.get(key) ?? null,
    setItem: (key, value) => void items.set(key, value),
    removeItem: (key) => void items.delete(key),
    keys: () => [...items.keys()],
  }
}

/** An example begins with the default of these settings, and keeps its changes to itself. */
const PICTURE_SETTINGS = ['showSystem', 'feedOpen', 'tablesOpen', 'arrangement'] as const

/** It begins with a closed editor, which has one empty tab. */
export function storageOfExample(): PageStorage {
  const own = new Map<SettingName, unknown>([
    ...PICTURE_SETTINGS.map((name) => [name, initialSetting(name)] as const),
    ['editorOpen', false],
    ['manifest', ''],
  ])
  return {
    tabs: itemsInMemory(),
    session: itemsInMemory(),
    ownsSetting: (name) => own.has(name),
    readSetting: (name) => (own.has(name) ? (own.get(name) as never) : readSetting(name)),
    writeSetting: (name, value) => void own.set(name, value),
  }
}
