import { usePage } from '../../session/owners/contexts'
import { pageStore } from '../../session/owners/stores'
import { lessonTabStore } from '../../session/teaching/lesson-tab'
import { useHasWorkshop } from '../../session/teaching/open-workshop'
import { Offer } from '../../session/view/offer'
import { openDialog } from '../../session/view/ui-state'
import { servedWorkshops } from './served'

const offerStore = pageStore(() => ({ isClosed: false }))

/** Leads a student who came without its link to the site's workshop. */
export default function ServedOffer() {
  const page = usePage()
  const { isClosed } = offerStore.use()
  const hasLesson = lessonTabStore.use((state) => state.isOpen)
  const [first, second] = servedWorkshops()
  if (useHasWorkshop() || hasLesson || isClosed || !first) return null
  const run = () => (second ? openDialog(page, 'workshop') : page.features.openWorkshop?.(first))
  return (
    <Offer
      id="served-workshop"
      rank="task"
      tone="plain"
      text={second ? 'This site has workshops.' : `This site has the workshop ${first.name}.`}
      action={{ label: 'Open workshop', isPrimary: true, run }}
      onClose={() => offerStore(page).setState({ isClosed: true })}
    />
  )
}
