// Offers the repair of the active tab's slip, or else a nearer value, below its text.
import { useEffect, useState } from 'react'
import type { LineEdit } from '#manifest/protocol'
import { Button } from '../../base/controls/button'
import { useSession } from '../../session/owners/contexts'
import { hidesExplanations, spoilersStore } from '../../session/teaching/spoilers'
import { editorLinkOf, type OddLine } from '../../session/work/editor-link'
import { HintText } from '../examples/hint-text'
import { editorRequestsStore } from '../requests'
import { activeTab, tabsStore } from '../tabs/tabs'
import { rangeOfLine, type TextEditor } from '../text/text-editor'
import { makeEdit } from './make-edit'
import { offersOf, type TextReview } from './review'

interface Props {
  readonly editor: TextEditor
  readonly review: TextReview
  readonly oddLines: readonly OddLine[]
}

export function RepairBar({ editor, review, oddLines }: Props) {
  const session = useSession()
  const typedLine = useTypedLine()
  const isHidden = spoilersStore.use(hidesExplanations)
  const isCurrent = tabsStore.use((state) => activeTab(state).text === review.text)
  const offers = offersOf(review, { typedLine, isHidden, oddLines })
  // biome-ignore lint/correctness/useExhaustiveDependencies: Monaco moves the marks of an older text
  useEffect(() => {
    if (isCurrent) editor.markOffers?.(offers)
  }, [editor, review, typedLine, isHidden, oddLines])
  const [offer, ...others] = offers
  const row = (edit: LineEdit, index: number) => (
    <p
      key={index}
      className={`flex items-center gap-2 border-t border-line px-3 py-1 text-xs ${offer?.isRepair ? 'text-red' : 'text-amber'}`}
    >
      <span className="min-w-0 flex-1 wrap-anywhere">
        {index > 0 && 'Or '}
        <button type="button" className="link" onClick={() => editor.goTo(rangeOfLine(edit.line))}>
          {index > 0 ? 'line' : 'Line'} {edit.line}
        </button>
        : <HintText text={edit.sentence} />
        {index === 0 && others.length > 0 && ` ${others.length} more in this text.`}
      </span>
      <Button
        className="h-6 max-w-1/2 shrink-0 px-2 text-xs"
        disabled={!isCurrent}
        // The second click of a double click could land on the next offer.
        onClick={({ detail }) => detail < 2 && makeEdit(session, review.text, edit)}
        data-testid={offer?.isRepair ? 'repair' : 'suggested-value'}
      >
        <span className="truncate">{edit.label}</span>
      </Button>
    </p>
  )
  return (
    <div role="status" className="flex-none" data-testid="offers">
      {offer?.edits.map(row)}
    </div>
  )
}

/** The line in which the user is typing. Undefined after the user has left it, pasted or applied. */
function useTypedLine(): number | undefined {
  const session = useSession()
  const { cursorLine } = editorLinkOf(session)
  const [typedLine, setTypedLine] = useState<number>()
  useEffect(() => {
    const subscriptions = [
      tabsStore(session.page).subscribe((state, before) => {
        const [text, old, line] = [activeTab(state).text, activeTab(before).text, cursorLine.get()]
        if (text !== old) setTypedLine(line && differsOnlyAt(text, old, line) ? line : undefined)
      }),
      cursorLine.subscribe(() =>
        setTypedLine((line) => (line === cursorLine.get() ? line : undefined)),
      ),
      editorRequestsStore(session.page).subscribe(() => setTypedLine(undefined)),
    ]
    return () => {
      for (const unsubscribe of subscriptions) unsubscribe()
    }
  }, [session, cursorLine])
  return typedLine
}

function differsOnlyAt(text: string, other: string, line: number): boolean {
  const rest = (one: string) =>
    one
      .split(/\r?\n/)
      .toSpliced(line - 1, 1)
      .join('\n')
  return rest(text) === rest(other)
}
