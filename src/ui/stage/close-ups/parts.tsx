// The parts that the close-ups share. Their styles are in close-up.css.
import { ArrowRight, ChevronDown } from 'lucide-react'
import { type ComponentProps, createContext, type ReactNode, use, useLayoutEffect } from 'react'
import { createPortal } from 'react-dom'
import type { PicturePart } from '#engine/lab/lessons/mark'
import type { CloseUp } from '#engine/lab/lessons/stage-direction'
import { shortenMiddle } from '#engine/std/shorten'
import type { Tone } from '../../kinds/kind'
import { ToneIcon } from '../../marks/tone-icon'
import type { Subject } from '../../session/subject'
import { subjectId } from '../surface/surface-geometry'

export interface FrameLook {
  /** Replaces the name of the close-up's kind. */
  readonly title?: string
  readonly hue?: number
  /** Whether the frame is hatched, like a machine that is off. */
  readonly isOff?: boolean
  /** Whether the controller is a user's script in a pod, so that the close-up never points at a component. */
  readonly isScript?: boolean
  readonly cardIds?: readonly string[]
}

interface FrameHandle {
  /** The part of the title line after the title. Null until it is mounted. */
  readonly slot: HTMLElement | null
  setLook(look: FrameLook): void
  /** Shows another close-up of the same kind in this frame. */
  replace(closeUp: CloseUp): void
}

export const FrameContext = createContext<FrameHandle | undefined>(undefined)

interface HeadingProps extends Omit<FrameLook, 'cardIds'> {
  /** The cards that the close-up may point at, the best one first. Defaults to the chip of its component. */
  readonly cards?: readonly Subject[]
  readonly children?: ReactNode
}

/** Renders its children in the frame's title line, and sets the frame's look. */
export function Heading({ title, hue, isOff, isScript, cards = [], children }: HeadingProps) {
  const { slot, setLook } = use(FrameContext)!
  const ids = cards.map(subjectId).join('\n')
  useLayoutEffect(() => {
    setLook({ title, hue, isOff, isScript, cardIds: ids.split('\n') })
    return () => setLook({})
  }, [setLook, title, hue, isOff, isScript, ids])
  return slot && createPortal(children, slot)
}

/**
 * Returns the attribute that outlines an element if the highlighted manifest field, `mark`, is one of `parts`. A `mark`
 * without an item matches every item, and likewise for containers and mount paths.
 */
export function litBy<Part extends string>(
  mark: PicturePart<Part> | undefined,
  parts: NoInfer<Part | readonly Part[]>,
  { container, item, mountPath }: Omit<PicturePart, 'part'> = {},
): { readonly 'data-lit'?: true } {
  const agrees = (marked?: string, own?: string) => !marked || own === undefined || marked === own
  const isLit =
    mark &&
    [parts].flat().some((part) => part === mark.part) &&
    agrees(mark.container, container) &&
    agrees(mark.item, item) &&
    agrees(mark.mountPath, mountPath)
  return isLit ? { 'data-lit': true } : {}
}

interface BoxProps extends ComponentProps<'div'> {
  /** `hue` is the color of the nearest `data-hue`. Undefined for a plain box. */
  readonly tone?: Tone | 'accent' | 'hue'
  /** `absent` is dashed, for what is missing or not reached. `off` is also hatched. */
  readonly look?: 'absent' | 'off'
}

export function Box({ tone, look, className = '', ...rest }: BoxProps) {
  return <div {...rest} className={`cu-box ${className}`} data-tone={tone} data-look={look} />
}

/** A name from a manifest, which may have 253 characters. A long one is cut in its middle. */
export function Name({ children: name = '' }: { readonly children: string | undefined }) {
  const shown = shortenMiddle(name, 28, 12)
  return shown === name ? name : <span title={name}>{shown}</span>
}

/** A state, as an icon and a word. */
export function Status({ tone, children }: { readonly tone: Tone; readonly children: ReactNode }) {
  return (
    <span className="cu-status" data-tone={tone}>
      <ToneIcon tone={tone} />
      <span>{children}</span>
    </span>
  )
}

/** An arrow to the right, with an optional label above it. */
export function Arrow({ tone, children }: Pick<BoxProps, 'tone' | 'children'>) {
  return (
    <span className="cu-arrow" data-tone={tone}>
      {children && <small>{children}</small>}
      <ArrowRight aria-hidden />
    </span>
  )
}

/** Explains why there is nothing to draw. */
export function Empty({ children }: { readonly children: ReactNode }) {
  return <p className="cu-empty">{children}</p>
}

const CHOICES_MAX = 100

interface ChooserProps {
  /** The accessible name, such as `Pod`. */
  readonly label: string
  readonly value: string
  readonly options: readonly { readonly value: string; readonly label: string }[]
  onChange(value: string): void
}

/** The name of the close-up's object. It is a menu if there are other objects to choose. */
export function Chooser({ label, value, options, onChange }: ChooserProps) {
  const chosen = options.find((option) => option.value === value) ?? { value, label: value }
  const listed = options.slice(0, CHOICES_MAX)
  if (!listed.includes(chosen)) listed.unshift(chosen)
  return (
    <span className="cu-chooser">
      <b>{chosen.label}</b>
      {listed.length > 1 && (
        <>
          <ChevronDown aria-hidden />
          <select
            aria-label={label}
            value={value}
            onChange={({ target }) => onChange(target.value)}
          >
            {listed.map((option) => (
              <option key={option.value} value={option.value}>
                {option.label}
              </option>
            ))}
          </select>
        </>
      )}
    </span>
  )
}
