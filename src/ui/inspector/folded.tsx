import { ChevronRight } from 'lucide-react'
import { createContext, type ReactNode, useContext } from 'react'
import { usePage } from '../session/owners/contexts'
import { pageStore } from '../session/owners/stores'

const IsFoldedContext = createContext(false)

/** Which folded sections the user has expanded, by title. They stay expanded for the next subject. */
const expandedSectionsStore = pageStore<{ readonly [title: string]: boolean }>(() => ({}))

/** Shows each section inside it as a heading that the user can expand. */
export function Folded({ children }: { readonly children: ReactNode }) {
  return (
    <IsFoldedContext value>
      <div className="mt-4 border-t border-line">{children}</div>
    </IsFoldedContext>
  )
}

export function useIsFolded(): boolean {
  return useContext(IsFoldedContext)
}

export function FoldedSection({
  title,
  children,
}: {
  readonly title: string
  readonly children: ReactNode
}) {
  const page = usePage()
  const titleWithoutCount = title.replace(/ \(.*\)$/, '')
  const isExpanded = expandedSectionsStore.use((expanded) => expanded[titleWithoutCount] === true)
  return (
    <section className="border-b border-line" aria-label={title}>
      <h3 className="text-[13px] font-semibold text-muted">
        <button
          type="button"
          className="flex w-full items-center gap-1 rounded py-1.5 text-left hover:text-ink"
          aria-expanded={isExpanded}
          onClick={() => expandedSectionsStore(page).setState({ [titleWithoutCount]: !isExpanded })}
        >
          <ChevronRight size={14} aria-hidden className={isExpanded ? 'rotate-90' : ''} />
          {title}
        </button>
      </h3>
      {isExpanded && <div className="pb-2.5">{children}</div>}
    </section>
  )
}
