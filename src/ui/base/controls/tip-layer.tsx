import { useEffect, useRef, useState } from 'react'
import { Tooltip, TooltipTriggerStateContext } from 'react-aria-components/Tooltip'
import { onLongPress } from '../input/long-press'

/**
 * How long the pointer must hover before a tooltip opens, in real milliseconds. Once one is open,
 * the next follows after `SWITCH_DELAY_MS`.
 */
const OPEN_DELAY_MS = 500
const SWITCH_DELAY_MS = 100
/** A definition always waits, because the pointer and the focus cross many cards on their way. */
const DEFINITION_DELAY_MS = 700
const OFFSET_PX = 6

/**
 * The position of the last pointer press. Module-level, because that press may have started another
 * cluster and remounted `TipLayer`.
 */
let lastPress: { readonly x: number; readonly y: number } | undefined

/**
 * An always-open tooltip state for React Aria. `TipLayer` opens and closes tooltips itself, without
 * a `TooltipTrigger`.
 */
const OPEN_STATE = { isOpen: true, shouldSkipAnimation: true, open() {}, close() {} }

export interface DefinedElement {
  readonly element: HTMLElement
  /** The element that the tooltip stays clear of. */
  readonly anchor: HTMLElement
  /** Set if the tooltip would cover the element's controls below it. */
  readonly isAbove?: boolean
  readonly definition: string
}

interface Props {
  /** Finds the noun that an element belongs to. Its tooltip is its definition, then its title. */
  readonly definedAt?: (target: Element) => DefinedElement | undefined
}

type TipTarget = Pick<DefinedElement, 'element'> & Partial<DefinedElement>

/**
 * Shows the `Tip` of the element that is hovered or has keyboard focus. A long press also shows a
 * `title`, which a touch screen has no other way to read.
 */
export function TipLayer({ definedAt }: Props) {
  const { target, hovered } = useTipTarget(definedAt)
  const borrowed = useBorrowedTitle(hovered)
  const trigger = useRef<Element | null>(null)
  trigger.current = target?.anchor ?? target?.element ?? null
  // For accessibility, all content must be inside an ARIA landmark, including tooltips.
  const [landmark, setLandmark] = useState<HTMLElement | null>(null)
  if (!target) return null
  const { element, definition } = target
  const { tip = element === hovered ? borrowed : titleOf(element), keys } = element.dataset
  return (
    <section ref={setLandmark} aria-label="Hint">
      {landmark && (
        <TooltipTriggerStateContext.Provider value={OPEN_STATE}>
          <Tooltip
            key={definition ?? tip}
            isOpen
            triggerRef={trigger}
            UNSTABLE_portalContainer={landmark}
            offset={OFFSET_PX}
            placement={target.isAbove ? 'top' : 'bottom'}
            className="tip pointer-events-none z-50 flex max-w-72 items-center gap-2 rounded-lg bg-ink px-2.5 py-1 font-medium whitespace-pre-line wrap-anywhere text-page shadow-lg"
          >
            <span>
              {definition && <span className="block">{definition}</span>}
              <span className={definition && 'font-normal opacity-80'}>{tip}</span>
            </span>
            {keys && (
              <kbd className="rounded border border-page/40 px-1 font-mono text-xs leading-4">
                {keys}
              </kbd>
            )}
          </Tooltip>
        </TooltipTriggerStateContext.Provider>
      )}
    </section>
  )
}

function tipAt(target: EventTarget | null, definedAt: Props['definedAt']): TipTarget | undefined {
  if (!(target instanceof Element)) return undefined
  const control = target.closest<HTMLElement>('[data-tip]')
  if (control) return { element: control }
  const noun = definedAt?.(target)
  const part = target.closest<HTMLElement>('[title]')
  return part && noun?.anchor.contains(part) ? { ...noun, element: part } : noun
}

/** Empties an element's title and returns it, so that the browser shows no second tooltip. */
function useBorrowedTitle(element: HTMLElement | undefined): string {
  const [title, setTitle] = useState('')
  useEffect(() => {
    if (!element?.title) return setTitle('')
    let latest = ''
    const borrow = () => {
      if (!element.title) return
      latest = element.title
      element.title = ''
      setTitle(latest)
    }
    const observer = new MutationObserver(borrow)
    observer.observe(element, { attributeFilter: ['title'] })
    borrow()
    return () => {
      observer.disconnect()
      if (element.getAttribute('title') === '') element.title = latest
    }
  }, [element])
  return title
}

/** A tooltip lets clicks through, so no event says that the pointer is on it, or on its way there. */
function isOnTooltip({ clientX: x, clientY: y }: PointerEvent): boolean {
  const box = document.querySelector('.tip')?.getBoundingClientRect()
  if (!box) return false
  return x >= box.left && x <= box.right && y >= box.top - OFFSET_PX && y <= box.bottom + OFFSET_PX
}

/** An SVG element has its title in a child. */
function titleOf(element: Element): string | undefined {
  return (
    element.getAttribute('title') ||
    element.querySelector(':scope > title')?.textContent ||
    undefined
  )
}

/** The nearest element with a `Tip` or a title. */
function describedAt(element: HTMLElement | null): HTMLElement | undefined {
  if (!element) return undefined
  return element.dataset.tip || titleOf(element) ? element : describedAt(element.parentElement)
}

/**
 * Returns the element whose tooltip is open, and the hovered noun. A pointer press or any key
 * closes the tooltip; Tab then opens that of the next element.
 */
function useTipTarget(definedAt: Props['definedAt']) {
  const [target, setTarget] = useState<TipTarget>()
  const [hovered, setHovered] = useState<HTMLElement>()
  useEffect(() => {
    let open: TipTarget | undefined
    let timer: ReturnType<typeof setTimeout> | undefined
    const set = (next: TipTarget | undefined) => {
      open = next?.element.isConnected ? next : undefined
      setTarget(open)
    }
    const show = (next: TipTarget | undefined, wait: number) => {
      clearTimeout(timer)
      if (next?.definition) set(undefined)
      timer = setTimeout(set, next?.definition ? DEFINITION_DELAY_MS : wait, next)
    }
    const listeners = new AbortController()
    const on = <T extends keyof WindowEventMap>(
      type: T,
      listener: (event: WindowEventMap[T]) => void,
    ) => addEventListener(type, listener, { capture: true, signal: listeners.signal })
    let isResting = false
    const hover = ({ target, pointerType, clientX: x, clientY: y }: PointerEvent) => {
      if (pointerType === 'touch') return
      // Don't open a tooltip for an element that appeared under the pointer after a click, until
      // the pointer moves.
      const isStationary = lastPress && Math.hypot(x - lastPress.x, y - lastPress.y) < 1
      const next = isStationary ? undefined : tipAt(target, definedAt)
      setHovered(next?.definition ? next.element : undefined)
      const isOpen = next?.element === open?.element && next?.definition === open?.definition
      if (isResting || isOpen) clearTimeout(timer)
      else show(next, next && !open ? OPEN_DELAY_MS : SWITCH_DELAY_MS)
    }
    on('pointerover', hover)
    on('pointermove', (event) => {
      if (isResting === (open !== undefined && isOnTooltip(event))) return
      isResting = !isResting
      hover(event)
    })
    on('focusin', ({ target: focused }) => {
      const isKeyboardFocus = focused instanceof Element && focused.matches(':focus-visible')
      show(isKeyboardFocus ? tipAt(focused, definedAt) : undefined, 0)
    })
    on('focusout', () => show(undefined, 0))
    on('pointerdown', ({ clientX: x, clientY: y }) => {
      lastPress = { x, y }
      show(undefined, 0)
    })
    for (const type of ['keydown', 'wheel'] as const) on(type, () => show(undefined, 0))
    onLongPress((pressed) => {
      const element = describedAt(pressed as HTMLElement)
      const next = tipAt(pressed, definedAt) ?? (element && { element })
      if (next) set(next)
      return next !== undefined
    }, listeners.signal)
    return () => {
      listeners.abort()
      clearTimeout(timer)
    }
  }, [definedAt])
  return { target, hovered }
}
