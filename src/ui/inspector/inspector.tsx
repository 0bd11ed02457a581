import { ArrowLeft, ArrowRight } from 'lucide-react'
import { Suspense, useEffect, useRef } from 'react'
import { CloseButton } from '../base/controls/close-button'
import { lazyComponent } from '../base/loading/lazy-component'
import { callEdgeId } from '../kinds/graph/relation-subject'
import { kindTitle } from '../session/objects/object-path'
import { usePage } from '../session/owners/contexts'
import type { Subject } from '../session/subject'
import { select, uiStore } from '../session/view/ui-state'
import { ComponentPanel } from './component/component-panel'
import { historyStore } from './history'
import { MachinePanel } from './machine/machine-panel'
import { ObjectPanel } from './object-panel'
import { ProviderPanel } from './provider/provider-panel'
import { focusIfLost } from './restore-focus'
import { WireDetails } from './wire/wire-details'

const CallPanel = lazyComponent(() => import('./calls/call-panel'))
const GraphPanel = lazyComponent(() => import('./graph-panel'))

/** The tab Details, which shows a summary and the details of the selected subject. */
export default function Inspector() {
  const selection = uiStore.use((state) => state.selection)
  const record = historyStore.use((state) => state.record)
  useEffect(() => {
    if (selection) record(selection)
  }, [selection, record])
  const aside = useRef<HTMLElement>(null)
  const previousSelection = useRef<Subject>(undefined)
  useEffect(() => {
    if (previousSelection.current) focusIfLost(aside.current)
    previousSelection.current = selection
  }, [selection])
  if (!selection) return null
  const { kind, key } = selection
  return (
    <aside
      ref={aside}
      tabIndex={-1}
      className="relative flex h-full flex-col bg-surface outline-none"
      aria-label="Details"
      data-testid="inspector"
      data-kind={kind}
      data-key={key}
    >
      <Navigation />
      <Panel key={`${kind} ${key}`} subject={selection} />
    </aside>
  )
}

function Panel({ subject }: { readonly subject: Subject }) {
  if (subject.kind === 'machine') return <MachinePanel subject={subject} />
  if (subject.kind === 'component') return <ComponentPanel subject={subject} />
  const isCall = callEdgeId(subject.key) !== undefined
  if (subject.kind === 'wire' && !isCall) return <WireDetails wire={subject.key} />
  if (subject.kind === 'provider') return <ProviderPanel subject={subject} />
  if (subject.kind === 'graph' || isCall) {
    return (
      <Suspense>
        {isCall ? <CallPanel subject={subject} /> : <GraphPanel subject={subject} />}
      </Suspense>
    )
  }
  return <ObjectPanel subject={subject} />
}

const NAV_BUTTON_CLASS =
  'grid size-7 place-items-center rounded-lg text-muted hover:not-disabled:bg-hover hover:not-disabled:text-ink disabled:opacity-40'

/** The inspector's Back, Forward and Close buttons. */
function Navigation() {
  const page = usePage()
  const { past, future, back, forward } = historyStore.use()
  const before = past.at(-1)
  const after = future.at(-1)
  return (
    <div className="absolute top-2 right-2 z-10 flex">
      {(before || after) && (
        <>
          <button
            type="button"
            className={NAV_BUTTON_CLASS}
            disabled={!before}
            aria-label={before ? `Back to ${kindTitle(before)}` : 'Back'}
            title={before ? `Back to ${kindTitle(before)}` : 'No earlier item'}
            onClick={back}
            data-testid="inspector-back"
          >
            <ArrowLeft size={15} aria-hidden />
          </button>
          <button
            type="button"
            className={NAV_BUTTON_CLASS}
            disabled={!after}
            aria-label={after ? `Forward to ${kindTitle(after)}` : 'Forward'}
            title={after ? `Forward to ${kindTitle(after)}` : 'No later item'}
            onClick={forward}
          >
            <ArrowRight size={15} aria-hidden />
          </button>
        </>
      )}
      <CloseButton label="Close Details" keys="Esc" onClick={() => select(page, undefined)} />
    </div>
  )
}
