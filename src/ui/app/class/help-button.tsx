import { HelpToggle } from '../../join/help-toggle'
import { usePage } from '../../session/owners/contexts'
import { studentOf } from './student'

export default function HelpButton() {
  const client = studentOf(usePage())
  return client && <HelpToggle client={client} />
}
