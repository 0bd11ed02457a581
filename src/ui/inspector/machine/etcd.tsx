import type { EtcdInspection } from '#engine/lab/inspections/inspection'
import { quorumOf } from '#engine/lab/quorum'
import { Button } from '../../base/controls/button'
import { closeUpActions } from '../../commands/close-up-actions'
import { componentSubject } from '../../kinds/machine/component-catalog'
import { quorumSentence, quorumText } from '../../kinds/machine/etcd'
import { useEtcd } from '../../marks/machine-hooks'
import { usePage, useSession } from '../../session/owners/contexts'
import { useLab } from '../../session/sources/hooks'
import { spoilersOf } from '../../session/teaching/spoilers'
import { Actions, Facts, Hint, Section, StatusSummary, SubjectLink } from '../parts'
import { EtcdMembers } from './etcd-members'

/**
 * The inspector tab for an etcd member: its Raft state and, on the leader, the followers'
 * progress.
 */
export function Etcd({
  id,
  inspection,
}: {
  readonly id: string
  readonly inspection?: EtcdInspection
}) {
  const page = usePage()
  const session = useSession()
  const [closeUp] = closeUpActions(session, componentSubject(id, 'etcd'))
  const member = useEtcd(id)
  const quorum = useLab((state) => {
    return state ? quorumOf(state) : undefined
  }, [])
  const members = inspection?.voters.length || quorum?.members || 0
  return (
    <div
      data-testid="etcd"
      data-role={inspection?.role ?? member?.role ?? ''}
      data-term={inspection?.term ?? member?.term ?? ''}
    >
      <StatusSummary
        tone={quorum && quorum.alive < quorum.needed ? 'tone-red' : 'tone-blue'}
        word={<span data-testid="members">{quorumText(spoilersOf(page), members, 'member')}</span>}
      >
        {quorum && quorumSentence(quorum.members, quorum.alive)}{' '}
        {quorum?.leader
          ? `Leader: ${quorum.leader.machine} (term ${quorum.leader.term}).`
          : 'No leader.'}
      </StatusSummary>
      <Button className="my-2" data-testid="raft-log" onClick={() => closeUp?.run()}>
        Show Raft logs
      </Button>
      <Actions subject={componentSubject(id, 'etcd')} except="kill" />
      <EtcdMembers />
      {inspection ? (
        <Member inspection={inspection} />
      ) : (
        <Hint>The member on {id} isn't running.</Hint>
      )}
    </div>
  )
}

function Member({ inspection }: { readonly inspection: EtcdInspection }) {
  const { role, term, votedFor, leader, commitIndex, appliedIndex, lastIndex } = inspection
  const uncommitted = lastIndex - commitIndex
  return (
    <>
      <Section title="This member">
        <Facts
          facts={[
            ['Role', role],
            ['Term', term],
            [
              'Voted for',
              votedFor === '' ? 'none in this term' : <Machine key="vote" id={votedFor} />,
            ],
            ['Leader', leader === '' ? 'none' : <Machine key="leader" id={leader} />],
            ['Last index', lastIndex],
            [
              'Committed',
              uncommitted > 0 ? `${commitIndex}, ${uncommitted} not committed yet` : commitIndex,
            ],
            ['Applied', appliedIndex],
            [
              'Snapshot',
              inspection.snapshotIndex === 0 ? 'none' : `up to ${inspection.snapshotIndex}`,
            ],
            ['Revision', `${inspection.revision}, compacted to ${inspection.compactRevision}`],
            ['Keys', inspection.keys],
          ]}
        />
      </Section>
      {inspection.progress.length > 0 && <Followers inspection={inspection} />}
    </>
  )
}

function Machine({ id }: { readonly id: string }) {
  return <SubjectLink subject={{ kind: 'machine', key: id }}>{id}</SubjectLink>
}

function behindText(entries: number): string {
  if (entries === 0) return 'up to date'
  return entries === 1 ? '1 entry behind' : `${entries} entries behind`
}

const STATES = {
  probe: 'probe: finding the last matching log entry',
  replicate: 'replicate: sending new entries as they are written',
  snapshot: 'snapshot: too far behind, so it receives a full snapshot',
}

/**
 * Shows the leader's replication progress for each follower, as in etcd's `tracker.Progress`. An
 * entry is committed once a quorum has it.
 */
function Followers({ inspection }: { readonly inspection: EtcdInspection }) {
  const { progress, lastIndex, snapshotIndex } = inspection
  // A new leader starts with a match index of 0 for each follower, until the follower responds.
  const matchIndexes = progress.map(({ match }) => match).filter((match) => match > 0)
  const first = Math.min(snapshotIndex, ...matchIndexes)
  const span = Math.max(1, lastIndex - first)
  return (
    <Section title="Followers">
      <ul className="space-y-2 text-[13px]">
        {progress.map(({ machine, match, next, state, recentlyActive }) => (
          <li key={machine} data-testid="follower" data-machine={machine} data-match={match}>
            <div className="flex flex-wrap items-baseline gap-x-2">
              <Machine id={machine} />
              <span className="text-xs text-muted" title={STATES[state]}>
                {state}
              </span>
              <span className="ml-auto text-xs tabular-nums">
                {match > 0 ? `match ${match}, next ${next}` : `next ${next}`}
              </span>
            </div>
            <div className="mt-0.5 h-1.5 rounded bg-grey-soft" aria-hidden>
              <div
                className="h-1.5 rounded bg-accent"
                style={{ width: `${match > 0 ? Math.max(2, ((match - first) / span) * 100) : 0}%` }}
              />
            </div>
            <p className="text-xs text-muted">
              {match > 0 ? behindText(lastIndex - match) : 'no response to this leader yet'}
              {recentlyActive || match === 0 ? '' : ', no recent response'}
            </p>
          </li>
        ))}
      </ul>
    </Section>
  )
}
