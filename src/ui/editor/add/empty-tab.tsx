import { groupBy } from '#engine/std/group-by'
import { offersFor } from '#manifest/additions/offers'
import { useSession } from '../../session/owners/contexts'
import { useHasRemedies } from '../../session/work/has-remedies'
import { activeTab, tabsStore } from '../tabs/tabs'
import { appOf, readFile } from './read-file'
import { writeAddition } from './write-addition'

/** The menu Add also has this submenu. */
const HIDDEN_SUBMENU = 'More'

/** The buttons of an empty tab. The text below them still takes typing and pastes. */
export default function EmptyTab() {
  const session = useSession()
  useHasRemedies()
  const offers = offersFor(appOf(session, { file: [], otherFiles: [] }))
  const shown = offers.filter(({ submenu }) => submenu !== HIDDEN_SUBMENU)
  const add = async (id: string) => {
    const file = await readFile(session, activeTab(tabsStore(session.page).getState()))
    const offer = offersFor(file.app).find((one) => one.id === id)
    if (offer) await writeAddition(session, file, offer)
  }
  return (
    <section
      aria-label="Start a manifest"
      className="pointer-events-none absolute inset-x-0 top-9 z-13 grid max-h-[calc(100%-2.25rem)] gap-2.5 overflow-auto px-4 pb-3 text-[13px]"
      data-testid="empty-tab"
    >
      <p className="text-muted">Choose a block to start with, or paste a manifest.</p>
      {[...groupBy(shown, ({ submenu }) => submenu ?? 'Something else')].map(([title, members]) => (
        <fieldset key={title} className="flex flex-wrap gap-1.5">
          <legend className="pb-1 text-xs font-semibold text-muted">{title}</legend>
          {members.map(({ id, label, term, disabled }) => (
            <button
              key={id}
              type="button"
              className="btn pointer-events-auto h-auto flex-col items-start gap-0 py-1 text-left"
              disabled={disabled !== undefined}
              onClick={() => void add(id)}
              data-add={id}
            >
              {label}
              <span
                className="text-xs font-normal text-muted"
                translate={disabled ? undefined : 'no'}
              >
                {disabled ?? term}
              </span>
            </button>
          ))}
        </fieldset>
      ))}
    </section>
  )
}
