import { useState } from 'react'
import { TextField } from '../../base/controls/fields'
import { useSession } from '../../session/owners/contexts'
import { actAs, actingUserStore } from '../../session/work/acting-user'
import { PromptDialog } from '../dialogs/prompt-dialog'
import { ForbiddenHelp } from './forbidden-help'

export function ActAsDialog() {
  const session = useSession()
  const { actingAs } = actingUserStore(session).getState()
  const [name, setName] = useState(actingAs?.user ?? '')
  const [groups, setGroups] = useState(actingAs?.groups.join(', ') ?? '')
  const user = name.trim()
  return (
    <PromptDialog
      title="Act as another user"
      submitLabel="Act as"
      disabled={user === ''}
      onSubmit={() => actAs(session, { user, groups: groups.split(/[\s,]+/).filter(Boolean) })}
    >
      <div className="space-y-3">
        <TextField label="User" hint="any name" value={name} autoFocus onChange={setName} />
        <TextField label="Groups" hint="optional" value={groups} onChange={setGroups} />
      </div>
      <p className="mt-3 text-[13px] text-muted">
        Apply, YAML edits and actions on objects will impersonate this user, like kubectl --as. For
        a ServiceAccount, enter system:serviceaccount:NAMESPACE:NAME.
      </p>
    </PromptDialog>
  )
}

/** Shows the API server's refusal, and the reason for it. */
export function ForbiddenDialog({ message }: { readonly message: string }) {
  return (
    <PromptDialog title="Why it was forbidden" submitLabel="Close">
      <p className="mb-3 text-[13px] text-red wrap-anywhere">{message}</p>
      <ForbiddenHelp message={message} />
    </PromptDialog>
  )
}
