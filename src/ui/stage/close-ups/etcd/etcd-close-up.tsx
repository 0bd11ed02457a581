import './etcd.css'
import { Check, Crown, Database, Hand, Power, Snail } from 'lucide-react'
import { type CSSProperties, Fragment } from 'react'
import type { RaftInspection, RaftMember } from '#engine/lab/inspections/store-inspection'
import type { MachineState } from '#engine/lab/state'
import type { Tone } from '../../../kinds/kind'
import { useInspection } from '../../../session/engine/use-inspection'
import { useLab } from '../../../session/sources/hooks'
import { hidesMachineFaults, spoilersStore } from '../../../session/teaching/spoilers'
import { Box, Heading, Status } from '../parts'
import { delayText, electionText, majorityOf, type PartitionSide, sidesOf } from './etcd-model'
import { Logs } from './logs'

const ROLE_ICONS = {
  leader: Crown,
  candidate: Hand,
  'pre-candidate': Hand,
  down: Power,
  follower: Database,
  learner: Database,
}

const ROLE_TONES: { readonly [role in RaftMember['role']]?: Tone } = {
  leader: 'amber',
  candidate: 'blue',
  'pre-candidate': 'blue',
}

const PRE_VOTE_TEXT =
  'This pre-candidate asks for pre-votes, to find out whether it could win an election.'

export default function EtcdCloseUp() {
  const raft = useInspection<RaftInspection>({ kind: 'raft' })
  const machines = useLab((state) => state?.machines, []) ?? []
  const hidesFaults = spoilersStore.use(hidesMachineFaults)
  if (!raft) return null
  const sides = sidesOf(raft.members, hidesFaults ? [] : machines)
  const rows = sides.flatMap(({ members }) => members)
  const rejecting = hidesFaults ? undefined : rows.find(({ rejection }) => rejection)
  return (
    <div
      className="raft"
      data-dense={rows.length > 3}
      style={{ '--rows': rows.length } as CSSProperties}
    >
      <Heading>
        {rejecting ? (
          <Status tone="red">{`${rejecting.machine} rejected a connection: ${rejecting.rejection}`}</Status>
        ) : (
          <>
            <span className="truncate">{electionText(rows)}</span>
            <small className="raft-legend cu-line cu-aside">
              <i className="raft-entry" /> committed
              <i className="raft-entry" data-state="uncommitted" /> not yet
            </small>
          </>
        )}
      </Heading>
      <small className="raft-title">Members, and their logs</small>
      {rows.map((member, row) => {
        const machine = machines.find(({ id }) => id === member.machine)
        const delay = machine && !hidesFaults ? delayText(machine, machines) : undefined
        return (
          <Member
            key={member.machine}
            member={member}
            row={row}
            power={machine?.power}
            delay={delay}
          />
        )
      })}
      <Logs raft={raft} rows={rows} />
      {sides.map((side) => {
        const row = rows.indexOf(side.members[0] as RaftMember)
        const gridRow = `${row + 2} / span ${side.members.length}`
        return (
          <Fragment key={row}>
            {row > 0 && (
              <hr className="raft-cut" aria-label="Network partition" style={{ gridRow }} />
            )}
            {!hidesFaults && <Tally side={side} gridRow={gridRow} {...majorityOf(rows)} />}
          </Fragment>
        )
      })}
    </div>
  )
}

interface MemberProps {
  readonly member: RaftMember
  readonly row: number
  readonly power: MachineState['power'] | undefined
  readonly delay: string | undefined
}

function Member({ member, row, power, delay }: MemberProps) {
  const { machine, role, term, votedFor, nonVoter } = member
  const isDown = role === 'down'
  const Icon = delay && role === 'follower' ? Snail : ROLE_ICONS[role]
  // A pre-candidate's vote is from the last election, not from the one that it prepares.
  const isTrial = role === 'pre-candidate'
  const vote = isTrial
    ? ', holds a trial vote'
    : votedFor && `, voted for ${votedFor === machine ? 'itself' : votedFor}`
  const word = nonVoter ?? delay ?? (isTrial ? 'no leader' : role)
  return (
    <Box
      className="raft-member"
      data-testid="raft-member"
      data-role={role}
      tone={ROLE_TONES[role]}
      look={isDown ? 'off' : undefined}
      title={isTrial ? PRE_VOTE_TEXT : undefined}
      style={{ gridRow: row + 2 }}
    >
      <Icon aria-hidden />
      <b>{machine}</b>
      <small>{isDown ? (power === 'off' ? 'off' : 'not running') : word}</small>
      {!isDown && (
        <small className="raft-vote">
          {nonVoter === 'learner' ? "copies, but doesn't vote" : `term ${term}${vote}`}
        </small>
      )}
    </Box>
  )
}

interface TallyProps extends ReturnType<typeof majorityOf> {
  readonly side: PartitionSide
  readonly gridRow: string
}

/** Draws an icon for each voter, and a line at the majority. The line is hidden while a lesson asks a question. */
function Tally({ side, voters, needed, gridRow }: TallyProps) {
  const { connected, tone, verdict, leadership, hasLeader, votes = 0 } = side
  const showsNeeded = spoilersStore.use(({ isQuestionOpen }) => !isQuestionOpen)
  const seats = Array.from({ length: voters }, (_, seat) => seat + 1)
  return (
    <Box
      className="raft-tally"
      data-testid="raft-tally"
      tone={showsNeeded ? tone : 'grey'}
      style={{ gridRow }}
    >
      {showsNeeded && <strong>{verdict}</strong>}
      <span className="raft-seats" aria-hidden>
        {seats.map((seat) => (
          <i
            key={seat}
            data-taken={seat <= connected}
            data-majority={showsNeeded && seat === needed}
          >
            {hasLeader && seat === 1 && <Crown />}
            {seat <= votes && <Check strokeWidth={3} />}
          </i>
        ))}
      </span>
      <p className="raft-count">
        <span>
          <b>{`${connected} of ${voters}`}</b> in contact{showsNeeded && ','}
        </span>{' '}
        {showsNeeded && (
          <span>
            <span className="raft-long">a majority </span>needs <b>{needed}</b>
          </span>
        )}
      </p>
      {showsNeeded && <b className="raft-leadership">{leadership}</b>}
    </Box>
  )
}
