import { JOIN_PATH } from '#teaching/live-class/messages'
import { Button } from '../../base/controls/button'
import { scopeOf } from '../../base/modes/class-members'
import { navigateAs } from '../../base/modes/tab-student'
import { HelpToggle } from '../../join/help-toggle'
import { usePage } from '../../session/owners/contexts'
import { studentOf } from './student'

/** Shows whose playground this is, beside I need help. */
export default function HelpButton() {
  const client = studentOf(usePage())
  if (!client) return null
  const { membership } = client.store.getState()
  return (
    <>
      <Button
        variant="quiet"
        title="Leave the class, or correct your name"
        onClick={() => navigateAs(scopeOf(membership), JOIN_PATH)}
      >
        <bdi className="max-w-20 truncate">{membership.name}</bdi>
      </Button>
      <HelpToggle client={client} />
    </>
  )
}
