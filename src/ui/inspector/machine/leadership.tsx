import { viewsOf } from '../../kinds/cluster/views'
import { useSession } from '../../session/owners/contexts'
import { derive } from '../../session/sources/derive'
import { useDerived } from '../../session/sources/hooks'
import { Facts, Section, SubjectLink } from '../parts'

const COMPONENTS = [
  ['Controller manager', 'kube-controller-manager'],
  ['Scheduler', 'kube-scheduler'],
] as const
const CLOUD = ['Cloud controllers', 'cloud-controller-manager'] as const

/**
 * Shows which machine is the etcd leader and which holds each control plane component's leader
 * election Lease.
 */
export function Leadership({ id }: { readonly id: string }) {
  const session = useSession()
  const { lab } = session
  const views = viewsOf(session)
  const hasProvider = session.spec.provider === 'cloud'
  const { holders, etcd } = useDerived(
    () =>
      derive([views.holders, lab], () => {
        const leaders = (lab.get()?.etcd ?? []).filter(({ role }) => role === 'leader')
        const newest = [...leaders].sort((a, b) => b.term - a.term)[0]
        return { holders: views.holders.get(), etcd: newest?.machine }
      }),
    [views, lab],
  )
  const leaderLink = (machine: string | undefined) =>
    machine === undefined ? (
      'none'
    ) : machine === id ? (
      'this machine'
    ) : (
      <SubjectLink subject={{ kind: 'machine', key: machine }}>{machine}</SubjectLink>
    )
  return (
    <Section title="Leaders">
      <Facts
        facts={[
          ['etcd', leaderLink(etcd)],
          ...(hasProvider ? [...COMPONENTS, CLOUD] : COMPONENTS).map(
            ([label, name]) => [label, leaderLink(holders[name])] as const,
          ),
        ]}
      />
    </Section>
  )
}
