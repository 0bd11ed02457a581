import { formatList } from '../base/words'
import { useSession } from '../session/owners/contexts'
import { useAll, useValue } from '../session/sources/hooks'
import { Offer } from '../session/view/offer'
import { actAs, actingUserStore } from '../session/work/acting-user'

const ADMINS = 'kubeadm:cluster-admins'
const SUPER_ADMIN_KUBECTL = 'sudo kubectl --kubeconfig /etc/kubernetes/super-admin.conf'

/** Offers a message while the page acts as another user, or its own user is locked out. */
export function AccessOffer() {
  const session = useSession()
  const isLockedOut = useValue(session.api).state === 'forbidden'
  const actingAs = actingUserStore.use((state) => state.actingAs)
  if (isLockedOut) return <LockedOut />
  if (!actingAs) return null
  const { user, groups } = actingAs
  return (
    <Offer
      id="acting-as"
      rank="aside"
      tone="warn"
      text={`Acting as ${user}${groups.length > 0 ? ` in ${formatList(groups)}` : ''}.`}
      detail="The stage and Details still show what the administrator sees."
      action={{ label: 'Exit', run: () => actAs(session, undefined) }}
    />
  )
}

/** Shows the command that gives the administrator its permissions back. */
function LockedOut() {
  const { cluster, lab, spec } = useSession()
  const master = lab.get()?.machines.find(({ role }) => role === 'master')?.id
  const hasBinding = useAll(cluster.policyObjects).some(
    ({ kind, metadata }) => kind === 'ClusterRoleBinding' && metadata.name === ADMINS,
  )
  const repair = hasBinding
    ? `set subject clusterrolebinding ${ADMINS}`
    : `create clusterrolebinding ${ADMINS} --clusterrole=cluster-admin`
  // The page's own list ends with the lockout, so it may still have a deleted binding.
  const fallback = hasBinding ? ' (or create that binding, if it is gone)' : ''
  const detail = spec.hosted
    ? 'A hosted cluster has no super-admin.conf. Go back in the timeline to undo the change.'
    : `The user in super-admin.conf bypasses RBAC, so type: ssh ${master} ${SUPER_ADMIN_KUBECTL} ${repair} --group=${ADMINS}${fallback}`
  const text = 'The administrator is locked out.'
  return <Offer id="locked-out" rank="task" tone="bad" text={text} detail={detail} />
}
