import { UserRound } from 'lucide-react'
import { Button } from '../base/button'
import { Unbroken } from '../base/unbroken'
import { formatList } from '../base/words'
import { useSession } from '../session/owners/contexts'
import { useAll, useValue } from '../session/sources/hooks'
import { actAs, actingUserStore } from '../session/work/acting-user'

const ADMINS = 'kubeadm:cluster-admins'
const SUPER_ADMIN_KUBECTL = 'sudo kubectl --kubeconfig /etc/kubernetes/super-admin.conf'

const BAR_CLASS = 'flex items-center gap-2 px-4 py-1 text-[13px] leading-[17px]'

/** Appears above the stage while the page acts as another user, or its own user is locked out. */
export function AccessBar() {
  const session = useSession()
  const isLockedOut = useValue(session.api).state === 'forbidden'
  const actingAs = actingUserStore.use((state) => state.actingAs)
  if (isLockedOut) return <LockedOut />
  if (!actingAs) return null
  const { user, groups } = actingAs
  return (
    <div role="status" className={`${BAR_CLASS} tone-amber`} data-testid="acting-as">
      <UserRound size={15} aria-hidden className="shrink-0" />
      <p className="min-w-0 flex-1 wrap-anywhere">
        <strong className="font-semibold">
          Acting as {user}
          {groups.length > 0 && ` in ${formatList(groups)}`}.
        </strong>{' '}
        The stage and inspector still show what the administrator sees.
      </p>
      <Button
        className="h-6 shrink-0 px-2 text-xs"
        title="Act as the administrator again"
        onClick={() => actAs(session, undefined)}
      >
        Exit
      </Button>
    </div>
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
  return (
    <div className={`${BAR_CLASS} tone-red`} data-testid="locked-out">
      {spec.hosted ? (
        <p>A hosted cluster has no super-admin.conf. Go back in the timeline to undo the change.</p>
      ) : (
        <p>
          The user in super-admin.conf bypasses RBAC. Restore the binding from the terminal:
          <code className="block font-mono text-xs select-all">
            <Unbroken text={`ssh ${master} ${SUPER_ADMIN_KUBECTL} ${repair} --group=${ADMINS}`} />
          </code>
        </p>
      )}
    </div>
  )
}
