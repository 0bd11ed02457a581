import type { StartEngine } from '#hosts/worker/client'
import { type PageStorage, storageInBrowser, storageOfExample } from '../../base/page-storage'
import type { Editor, Features, StageCommands } from './features'
import { StateOwner } from './owner'
import type { Run } from './run'
import type { Session, SessionCapabilities } from './session'

export interface PageOptions {
  readonly startEngine: StartEngine
  /** Creates the features that other features use. The player has none. */
  createFeatures?(page: Page): Features
  /** Whether this is the player for other web pages, which has no editor and no timeline. */
  readonly isPlayer?: boolean
  /** The user's own page, if this one plays an example in front of it. */
  readonly home?: Page
  /** What its sessions offer. The default is all that the simulator can do. */
  readonly capabilities?: SessionCapabilities
  /** The element in which the page's shortcuts work. The default is the whole window. */
  readonly keyScope?: HTMLElement | undefined
}

let lastPageId = 0

/**
 * One app or player. It owns the state that outlives a run, such as the settings, the editor's tabs
 * and the open lesson. It notifies its listeners when `run`, or a field of that run, changes.
 */
export class Page extends StateOwner {
  readonly id = ++lastPageId
  readonly startEngine: StartEngine
  readonly features: Features
  readonly isPlayer: boolean
  readonly keyScope: HTMLElement | undefined
  /** The user's own page. It is this one, except in an example. */
  readonly home: Page
  /** Whether this page plays an example in front of `home`. Only its layout may depend on that. */
  readonly isExample: boolean
  readonly storage: PageStorage
  readonly capabilities: SessionCapabilities
  /** Undefined while no stage is mounted. */
  stage: StageCommands | undefined
  #run: Run | undefined
  #unsubscribe: (() => void) | undefined

  constructor(options: PageOptions) {
    super()
    const { startEngine, createFeatures, isPlayer = false, home, keyScope } = options
    this.startEngine = startEngine
    this.isPlayer = isPlayer
    this.keyScope = keyScope
    this.home = home ?? this
    this.isExample = home !== undefined
    this.storage = home ? storageOfExample() : storageInBrowser
    this.capabilities = options.capabilities ?? { has: () => true }
    this.features = createFeatures?.(this) ?? {}
    this.onClose(() => this.#run?.close())
  }

  /** The run that the page shows. Assigning another leaves this one open, with all its state. */
  get run(): Run {
    if (!this.#run) throw new Error('the page has no run yet')
    return this.#run
  }

  set run(run: Run) {
    this.#unsubscribe?.()
    this.#unsubscribe = run.subscribe(() => this.notify())
    this.#run = run
    this.notify()
  }

  /** Throws in the player. Code that also runs there reads `features.editor`. */
  get editor(): Editor {
    if (!this.features.editor) throw new Error('the page has no editor')
    return this.features.editor
  }

  /** The session on the stage. */
  get shown(): Session {
    return this.run.shown
  }
}
