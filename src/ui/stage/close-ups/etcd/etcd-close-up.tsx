import './etcd.css'
import { Crown, Database, Hand, Power, Snail } from 'lucide-react'
import { type CSSProperties, Fragment } from 'react'
import type { RaftInspection, RaftMember } from '../../../../lab/inspections/store-inspection'
import type { MachineState } from '../../../../lab/state'
import { formatCount } from '../../../base/words'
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
            <small className="raft-legend">
              <span className="mr-3">Unnamed: Lease renewals and other writes</span>
              <i className="raft-entry" data-hue="0" /> committed
              <i className="raft-entry" data-hue="0" data-state="uncommitted" /> not yet
            </small>
          </>
        )}
      </Heading>
      <small className="raft-title">Log entries, with their term</small>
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
  const vote =
    !votedFor || role === 'pre-candidate'
      ? ''
      : `, voted for ${votedFor === machine ? 'itself' : votedFor}`
  return (
    <Box
      className="raft-member"
      data-testid="raft-member"
      data-role={role}
      look={isDown ? 'off' : undefined}
      style={{ gridRow: row + 2 }}
    >
      <Icon aria-hidden />
      <b>{machine}</b>
      <small>
        {isDown ? (power === 'off' ? 'off' : 'not running') : (nonVoter ?? delay ?? role)}
      </small>
      {!isDown && <small className="raft-vote">{`term ${term}${vote}`}</small>}
    </Box>
  )
}

interface TallyProps extends ReturnType<typeof majorityOf> {
  readonly side: PartitionSide
  readonly gridRow: string
}

/** One seat for each voter, and a line at the majority. A lesson may ask where that line is. */
function Tally({ side: { count, counted, tone, verdict }, voters, needed, gridRow }: TallyProps) {
  const showsNeeded = spoilersStore.use(({ isQuestionOpen }) => !isQuestionOpen)
  const seats = Array.from({ length: voters }, (_, seat) => seat + 1)
  return (
    <Box
      className="raft-tally"
      data-testid="raft-tally"
      tone={showsNeeded ? tone : 'grey'}
      style={{ gridRow }}
    >
      <div>
        {showsNeeded && <b>{verdict}</b>}
        <span className="raft-seats" aria-hidden>
          {seats.map((seat) => (
            <i
              key={seat}
              data-taken={seat <= count}
              data-majority={showsNeeded && seat === needed}
            />
          ))}
        </span>
        <small>
          {counted === 'member' ? `${count} of ${voters} reachable` : formatCount(count, counted)}
          {showsNeeded && `, needs\u00a0${needed}`}
        </small>
      </div>
    </Box>
  )
}
