// Protects the page from text that the user types while no text field has the focus. Its letters
// would be shortcuts, and its spaces and Enters would press the focused button.
import { isPrintable, isShortcutAllowed } from './shortcut-handler'

/** This many different printable keys within `TYPING_WINDOW_MS` count as typing. */
const TYPING_KEY_COUNT = 3
const TYPING_WINDOW_MS = 1000
/** How long a delayed shortcut waits for another key, if no other key came shortly before it. */
const SHORTCUT_DELAY_MS = 500
/** The longest gap between two keys of a word, for a slow typist. */
const KEY_GAP_MAX_MS = 2000
/** How long shortcuts stay paused after the last key of a text. */
const PAUSE_MS = 5000

const TEXT_FIELD_SELECTOR =
  'input:not([type="radio"], [type="checkbox"], [type="range"]), textarea, [contenteditable], .monaco-editor'
const BUTTON_SELECTOR = 'button, a, summary'
const TYPEAHEAD_SELECTOR = 'select, [role="menu"], [role="listbox"]'
const NAVIGATION_KEYS = /^(Tab|Escape|Arrow\w+|Page\w+|Home|End|F\d+|ContextMenu)$/

/** The keys that zoom count as one, because users alternate them quickly. */
function countDifferent(events: readonly KeyboardEvent[]): number {
  return new Set(events.map(({ key }) => key.replace(/^[=0-]$/, '+'))).size
}

interface Options {
  /** Whether single-key shortcuts are turned on. */
  hasShortcuts(): boolean
  /** Called for each key that the guard discards. */
  onDiscard(): void
}

/**
 * Recognizes typing by a printable key that nothing handles, or by three different ones within a
 * second. It then cancels the delayed shortcuts, and discards further keys. A click, a navigation key
 * or a shortcut with Ctrl ends that. Shortcuts also resume after a pause, but Enter doesn't, because
 * a typist may pause before the end of a line.
 */
export class TypingGuard {
  readonly #options: Options
  /** The latest keys that may belong to a text, oldest first. */
  #keys: KeyboardEvent[] = []
  #isTyping = false
  /** Whether the latest key came after a pause in a text, and so may be a shortcut again. */
  #isAfterPause = false
  #delayed: (() => void)[] = []
  #timer: ReturnType<typeof setTimeout> | undefined
  /** What the user has clicked since the last navigation key. A click leaves the focus on a button. */
  #clicked: WeakSet<Element> | undefined
  #isSpaceDiscarded = false

  constructor(options: Options) {
    this.#options = options
  }

  /** Starts the guard within an element, or the whole document, until `signal` aborts. */
  listen(scope: GlobalEventHandlers, signal: AbortSignal): void {
    const options = { capture: true, signal }
    scope.addEventListener('keydown', (event) => this.#onKeyDown(event), options)
    scope.addEventListener('keyup', (event) => this.#onKeyUp(event), options)
    scope.addEventListener('pointerdown', (event) => this.#onPointerDown(event), options)
    signal.addEventListener('abort', () => clearTimeout(this.#timer))
  }

  /**
   * Wraps an action in a key handler that ignores key presses meant for the focused element. Set
   * `isDelayed` if the action does more than change the view: a printable key then waits until it has
   * turned out not to begin a text.
   */
  handlerFor(action: () => void, { isDelayed = false } = {}): (event: KeyboardEvent) => void {
    return (event) => {
      if (!isShortcutAllowed(event)) return
      event.preventDefault()
      if (isPrintable(event)) this.#runShortcut(event, action, isDelayed)
      else action()
    }
  }

  /**
   * Runs the shortcut of a printable key. It waits for further keys if `isDelayed`, or if another key
   * came shortly before.
   */
  #runShortcut(event: KeyboardEvent, action: () => void, isDelayed: boolean): void {
    if (!this.#options.hasShortcuts()) return
    const followsKey = countDifferent([...this.#keysBefore(event), event]) > 1
    const delayMs = followsKey ? TYPING_WINDOW_MS : isDelayed ? SHORTCUT_DELAY_MS : 0
    const waitMs = this.#isAfterPause ? KEY_GAP_MAX_MS : event.repeat ? 0 : delayMs
    this.#delay(action, waitMs)
  }

  #delay(action: () => void, waitMs: number): void {
    this.#delayed.push(action)
    clearTimeout(this.#timer)
    if (waitMs === 0) this.#runDelayed()
    else this.#timer = setTimeout(() => this.#runDelayed(), waitMs)
  }

  #onPointerDown({ target }: PointerEvent): void {
    this.#reset()
    this.#clicked ??= new WeakSet()
    const button = target instanceof Element && target.closest(BUTTON_SELECTOR)
    if (button) this.#clicked.add(button)
  }

  #onKeyDown(event: KeyboardEvent): void {
    const { key, target, ctrlKey, metaKey } = event
    if (!(target instanceof Element)) return
    this.#isSpaceDiscarded = false
    if (NAVIGATION_KEYS.test(key)) {
      this.#reset()
      this.#clicked = undefined
    } else if (target.closest(TEXT_FIELD_SELECTOR)) this.#reset()
    else if (key === 'Delete') this.#onDelete(event)
    else if (isPrintable(event) || (key === 'Enter' && !ctrlKey && !metaKey)) {
      const isRepeat = this.#isRepeatOfClick(event, target)
      if (!isRepeat && this.#admit(event, target)) return
      event.preventDefault()
      event.stopImmediatePropagation()
      this.#isSpaceDiscarded = key === ' '
      if (isRepeat) this.#delay(() => (target as HTMLElement).click(), SHORTCUT_DELAY_MS)
      else this.#options.onDiscard()
    } else if (key === 'Enter' || key?.length === 1) this.#reset()
  }

  /** Within a text, Delete is a correction. */
  #onDelete(event: KeyboardEvent): void {
    this.#checkLastKey()
    if (!this.#isTyping) return
    event.stopImmediatePropagation()
    this.#options.onDiscard()
  }

  /** Whether Enter presses the button that the user has just clicked, unless a text follows. */
  #isRepeatOfClick({ key }: KeyboardEvent, target: Element): boolean {
    return key === 'Enter' && this.#keys.length === 0 && this.#clicked?.has(target) === true
  }

  /** A button is pressed when Space is released, in some browsers also after a canceled `keydown`. */
  #onKeyUp(event: KeyboardEvent): void {
    if (event.key === ' ' && this.#isSpaceDiscarded) event.preventDefault()
  }

  /** Records a printable key or Enter. Returns false if it belongs to a text. */
  #admit(event: KeyboardEvent, target: Element): boolean {
    this.#checkLastKey()
    const gapMs = event.timeStamp - (this.#keys.at(-1) ?? event).timeStamp
    // One or two keys were probably a slip of the finger.
    if (gapMs > KEY_GAP_MAX_MS && this.#keys.length < TYPING_KEY_COUNT) this.#reset()
    const before = this.#keysBefore(event)
    const isPress = event.key === 'Enter' || (event.key === ' ' && !isShortcutAllowed(event))
    if (isPress) {
      const endsWord = before.at(-1)?.target === target
      if (this.#isTyping || endsWord || this.#clicked?.has(target)) this.#startTyping()
      else if (target !== document.body) return true
    } else if (!this.#isTyping && !this.#clicked && target.closest(TYPEAHEAD_SELECTOR)) return true
    const isWord = countDifferent([...before, event]) >= TYPING_KEY_COUNT
    const isIndent = event.key === ' ' && before.at(-1)?.key === ' ' && this.#delayed.length > 0
    if (this.#isTyping || isWord || isIndent) this.#startTyping()
    this.#keys = [...this.#keys.slice(-2 * TYPING_KEY_COUNT), event]
    this.#isAfterPause = this.#isTyping && !isPress && gapMs > PAUSE_MS
    return !this.#isTyping || this.#isAfterPause
  }

  #keysBefore(event: KeyboardEvent): readonly KeyboardEvent[] {
    const since = event.timeStamp - TYPING_WINDOW_MS
    return this.#keys.filter((other) => other !== event && other.timeStamp >= since)
  }

  /** Whether a handler has taken a key is known only after its dispatch. */
  #checkLastKey(): void {
    if (this.#keys.at(-1)?.defaultPrevented === false) this.#startTyping()
  }

  #startTyping(): void {
    this.#isTyping = true
    this.#delayed = []
  }

  #runDelayed(): void {
    this.#checkLastKey()
    const actions = this.#delayed.splice(0)
    if (actions.length > 0 && this.#isAfterPause) this.#reset()
    for (const action of actions) action()
  }

  /** Runs the delayed shortcuts, so that they come before the user's next action, and ends the typing. */
  #reset(): void {
    this.#runDelayed()
    this.#keys = []
    this.#isTyping = false
    this.#isAfterPause = false
  }
}
