import { Copy } from 'lucide-react'
import type { ReactNode } from 'react'
import { Tab, TabList, TabPanel, Tabs } from 'react-aria-components/Tabs'
import { IconButton } from '../base/controls/icon-button'
import { definitionOf, nounOf } from '../kinds/definitions'
import { copyName } from '../marks/copy-name'
import { Explanation } from '../marks/explanation'
import { type NeedsCapability, supported } from '../session/capabilities'
import { useSession } from '../session/owners/contexts'
import { type InspectorTab, inspectorTabStore } from '../session/view/inspector-tab'
import { uiStore } from '../session/view/ui-state'
import { Breakable } from './parts'

export interface PanelTab extends NeedsCapability {
  readonly id: InspectorTab
  readonly label: string
  /**
   * The reason to show a dot next to the tab's label, such as "unsaved changes". Undefined for no
   * dot.
   */
  readonly marked?: string
  content(): ReactNode
}

interface Props {
  readonly kind: string
  readonly name: string
  readonly subtitle: ReactNode
  /** A banner shown above the inspector's tabs, whichever tab is selected. */
  readonly banner?: ReactNode
  readonly tabs: readonly PanelTab[]
}

/**
 * The layout that all inspector panels share: title, selected tab, and a tab bar if there are
 * several. Falls back to Overview if the subject doesn't have the selected tab.
 */
export function PanelFrame({ kind, name, subtitle, banner, tabs: all }: Props) {
  const session = useSession()
  const tabs = supported(session, all)
  const selection = uiStore.use((state) => state.selection)
  const definition = selection && definitionOf(nounOf(session, selection))
  const { tab, show } = inspectorTabStore.use()
  const selectedTab = tabs.some(({ id }) => id === tab) ? tab : 'overview'
  return (
    <Tabs
      selectedKey={selectedTab}
      onSelectionChange={(key) => show(key as InspectorTab)}
      className="flex min-h-0 flex-1 flex-col"
    >
      <header className="px-4 pt-2.5">
        <div className="flex items-end gap-1">
          <h2 className="min-w-0 flex-1">
            <span className="block h-7 truncate pr-24 text-[13px] leading-7 text-muted">
              {kind}{' '}
            </span>
            <span className="block text-[15px] leading-snug font-semibold wrap-anywhere">
              <Breakable text={name} />
            </span>
          </h2>
          {selection?.kind === 'pod' && (
            <IconButton
              icon={Copy}
              label="Copy name"
              className="-mb-2"
              onClick={() => copyName(session.page, name)}
            />
          )}
        </div>
        <p className="mt-0.5 text-[13px] wrap-anywhere text-muted">{subtitle}</p>
        {banner}
        <TabList
          aria-label="Parts of Details"
          className={`-mx-2 mt-2 overflow-x-auto in-data-translated:flex-wrap ${tabs.length > 1 ? 'flex' : 'hidden'}`}
        >
          {tabs.map(({ id, label, marked }) => (
            <Tab key={id} id={id} data-testid={`tab-${id}`} className="tab shrink-0 gap-0 px-2">
              {label}
              {marked && (
                <span title={marked} className="ml-1 text-accent">
                  ●<span className="sr-only"> {marked}</span>
                </span>
              )}
            </Tab>
          ))}
        </TabList>
      </header>
      {tabs.map(({ id, content }) => (
        <TabPanel key={id} id={id} className="relative min-h-0 flex-1 overflow-auto px-4 pt-3 pb-5">
          {id === 'overview' && definition && (
            <Explanation>
              <p className="mb-2.5 text-[13px] text-muted" data-testid="definition">
                {definition}
              </p>
            </Explanation>
          )}
          {id === selectedTab && content()}
        </TabPanel>
      ))}
    </Tabs>
  )
}
