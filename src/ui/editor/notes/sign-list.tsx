// The signs in the editor's margin, which open the picture of their line.
import './signs.css'
import { ScanSearch } from 'lucide-react'
import {
  type KeyboardEvent,
  memo,
  useEffect,
  useLayoutEffect,
  useMemo,
  useSyncExternalStore,
} from 'react'
import { createPortal } from 'react-dom'
import {
  canShowPicture,
  closeUpOfPicture,
  isPictureShown,
  showPicture,
} from '../../commands/show-picture'
import { idOf } from '../../kinds/graph/node-id'
import { lastApplied } from '../../kinds/objects/last-applied'
import { useSession } from '../../session/owners/contexts'
import { useValue } from '../../session/sources/hooks'
import { directionStore } from '../../session/view/direction-state'
import { notify } from '../../session/view/ui-state'
import { type Draft, editorLinkOf } from '../../session/work/editor-link'
import type { NoteSurface } from '../text/text-editor'
import { isEdited, type LineSign, signsOf, signsToDraw } from './line-signs'
import { liveObjectsOf } from './use-line-notes'

interface Props {
  readonly surface: NoteSurface
  /** The text that the lines of `drafts` refer to. */
  readonly text: string
  readonly drafts: readonly Draft[]
}

/** The signs of the objects that exist. Together they are one stop of Tab. */
export const SignList = memo(function SignList({ surface, text, drafts }: Props) {
  const session = useSession()
  const objects = useValue(liveObjectsOf(session))
  const shown = directionStore.use((state) => state.shown)
  const byDraft = useMemo(() => drafts.map((draft) => [draft, signsOf(draft)] as const), [drafts])
  const signs = useMemo(
    () =>
      byDraft
        .flatMap(([{ object }, own]) => (objects.has(idOf(object)) ? own : []))
        .filter(({ picture }) => canShowPicture(session, picture)),
    [session, byDraft, objects],
  )
  const lit = useMemo(
    () => new Set(signs.filter(({ picture }) => isPictureShown(shown, picture))),
    [signs, shown],
  )
  const drawn = useDrawn(signs, surface)
  useLayoutEffect(() => surface.anchor(text))
  useCursorKey(signs)
  useEffect(() => {
    const edited = byDraft.flatMap(([{ object, manifest }, own]) => {
      const [live, marked] = [objects.get(idOf(object)), own.filter((sign) => lit.has(sign))]
      const applied = live && marked[0] && lastApplied(live)
      return marked.filter((sign) => isEdited(sign, manifest!, applied))
    })
    const { editedCloseUps } = editorLinkOf(session)
    editedCloseUps.set(edited.flatMap(({ picture }) => closeUpOfPicture(picture) ?? []))
    return () => editedCloseUps.set([])
  }, [session, byDraft, objects, lit])
  const entry = [...drawn.filter((sign) => lit.has(sign)), ...drawn].find(
    ({ isContinued }) => !isContinued,
  )
  if (!entry) return null
  return createPortal(
    <div
      className="line-signs"
      role="toolbar"
      aria-orientation="vertical"
      aria-label="Pictures of lines. Use the arrow keys."
      onKeyDown={moveFocus}
    >
      {drawn.map((sign) => (
        <Sign key={sign.line} sign={sign} isEntry={sign === entry} isLit={lit.has(sign)} />
      ))}
    </div>,
    surface.element,
  )
})

function useDrawn(signs: readonly LineSign[], surface: NoteSurface): readonly LineSign[] {
  const draw = () => signsToDraw(signs, surface.visibleLines())
  // The list renders again only when other signs come near the view.
  useSyncExternalStore(surface.onViewChange, () => {
    const drawn = draw()
    return drawn === signs ? 'all' : drawn.map(({ line }) => line).join()
  })
  return draw()
}

/** Lets the editor's key and the palette show the picture of the cursor's line. */
function useCursorKey(signs: readonly LineSign[]): void {
  const session = useSession()
  useEffect(() => {
    const { showPictureAt } = editorLinkOf(session)
    showPictureAt.set((line) => {
      const sign = signs.find((one) => one.line === line)
      if (sign) showPicture(session, sign.picture)
      else notify(session.page, `Line ${line} has no picture. Choose a line with a sign.`)
    })
    return () => showPictureAt.set(undefined)
  }, [session, signs])
}

function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  if (event.key !== 'ArrowUp' && event.key !== 'ArrowDown') return
  const buttons = [...event.currentTarget.querySelectorAll<HTMLElement>('button[aria-label]')]
  buttons[
    buttons.indexOf(event.target as HTMLElement) + (event.key === 'ArrowUp' ? -1 : 1)
  ]?.focus()
  event.preventDefault()
  event.stopPropagation()
}

interface SignProps {
  readonly sign: LineSign
  readonly isEntry: boolean
  readonly isLit: boolean
}

/** A continued sign is only a target for the pointer, because the one above it has the same picture. */
function Sign({ sign: { line, subject, picture, isContinued }, isEntry, isLit }: SignProps) {
  const session = useSession()
  const label = `Show what ${subject} does`
  return (
    <div className="sign-row" data-line={line} data-lit={isLit || undefined}>
      <button
        type="button"
        className="line-sign"
        title={`${label} (Alt + Enter)`}
        tabIndex={isEntry ? 0 : -1}
        aria-label={isContinued ? undefined : `Line ${line}: ${label}`}
        aria-current={isLit || undefined}
        aria-hidden={isContinued || undefined}
        data-testid="line-sign"
        data-line={line}
        onMouseDown={isContinued ? (event) => event.preventDefault() : undefined}
        onClick={() => showPicture(session, picture)}
      >
        {!isContinued && <ScanSearch size="0.85em" aria-hidden />}
      </button>
    </div>
  )
}
