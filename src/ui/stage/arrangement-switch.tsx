import { ListTree, type LucideIcon, Server, Workflow } from 'lucide-react'
import { usePage } from '../session/owners/contexts'
import { type Arrangement, arrangements } from '../session/view/arrangement-state'
import { chooseView, toggleTables, useStageView } from '../session/view/direction-state'

const SEGMENTS: {
  readonly [name in Arrangement]: {
    readonly icon: LucideIcon
    readonly label: string
    readonly title: string
  }
} = {
  machines: { icon: Server, label: 'Machines', title: 'What runs where' },
  app: { icon: Workflow, label: 'App', title: 'What you deployed, and how it is connected' },
}

/**
 * The segmented control that selects the stage's arrangement. Its last button shows the cluster as
 * tables instead, and is there only with `hasTables` or while they are shown.
 */
export function ArrangementSwitch({ hasTables = false }: { readonly hasTables?: boolean }) {
  const page = usePage()
  const view = useStageView()
  const isTablesOpen = view === 'tables'
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset would add a border and a legend
    <div role="group" aria-label="Arrangement" className="segments" data-testid="arrangement">
      {arrangements.map((name) => {
        const { icon: Icon, label, title } = SEGMENTS[name]
        return (
          <button
            key={name}
            type="button"
            className="tab"
            aria-pressed={view === name}
            aria-label={label}
            title={`${title} (A for next)`}
            data-arrangement={name}
            onClick={() => chooseView(page, name)}
          >
            <Icon size={14} aria-hidden />
            <span>{label}</span>
          </button>
        )
      })}
      <button
        type="button"
        className="tab"
        hidden={!hasTables && !isTablesOpen}
        aria-label="Tables"
        aria-pressed={isTablesOpen}
        title="Everything as a tree and tables (T)"
        data-testid="tables-toggle"
        onClick={() => toggleTables(page)}
      >
        <ListTree size={14} aria-hidden />
        <span>Tables</span>
      </button>
    </div>
  )
}
