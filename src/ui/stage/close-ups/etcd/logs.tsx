import { type CSSProperties, useMemo, useRef } from 'react'
import type {
  RaftInspection,
  RaftMember,
  RaftWrite,
} from '#engine/lab/inspections/store-inspection'
import { useElementSize } from '../../../base/controls/element-size'
import { Box, Status } from '../parts'
import { elapsedText, outcomeTones, useShownSince } from '../user-requests'
import { entryState, type LogColumn, logColumns } from './log-columns'

const DEFAULT_WIDTH_EM = 30
const INDEX_LABEL_EVERY = 5

interface Props {
  readonly raft: RaftInspection
  /** The members, in the order of their rows. */
  readonly rows: readonly RaftMember[]
}

/** The members' logs, one row each, with the entries of one index in a column. */
export function Logs({ raft, rows }: Props) {
  const ref = useRef<HTMLDivElement>(null)
  const size = useElementSize(ref)
  const width = useMemo(
    () => size && size.width / Number.parseFloat(getComputedStyle(ref.current!).fontSize),
    [size],
  )
  return (
    <div ref={ref} className="raft-logs">
      {logColumns(raft, width || DEFAULT_WIDTH_EM, useShownSince()).map((column) => {
        const { key, x, index, write } = column
        return (
          <div
            key={key}
            className="raft-column"
            data-gap={column.followsGap}
            style={{ translate: `${x}em`, width: `${column.width}em` }}
          >
            <small>
              {write ? (
                <Result raft={raft} write={write} />
              ) : (
                (index ?? 1) % INDEX_LABEL_EVERY === 0 && `#${index}`
              )}
            </small>
            {write && !write.entry ? (
              <Box
                className="raft-unlogged"
                tone={outcomeTones[write.request.outcome]}
                title={write.request.message}
              >
                <b>{write.isRead ? write.request.text : write.name}</b>
                <small>
                  {write.request.server ? `via ${write.request.server}` : "didn't reach etcd"}
                </small>
                {write.request.server && !write.isRead && <small>in no log</small>}
              </Box>
            ) : (
              rows.map((member) => (
                <Cell
                  key={member.machine}
                  raft={raft}
                  rows={rows}
                  member={member}
                  column={column}
                />
              ))
            )}
          </div>
        )
      })}
    </div>
  )
}

/** A write whose request timed out may still be committed later. */
function Result({
  raft,
  write: { request, entry },
}: {
  readonly raft: RaftInspection
  readonly write: RaftWrite
}) {
  const { outcome, durationMicros = 0 } = request
  if (outcome === 'succeeded')
    return <Status tone="green">took {elapsedText(durationMicros)}</Status>
  if (!entry)
    return (
      <Status tone={outcomeTones[outcome]}>{outcome === 'failed' ? 'failed' : 'waiting'}</Status>
    )
  const isCommitted = raft.members.some((member) => entryState(raft, member, entry) === 'committed')
  return <Status tone="amber">{isCommitted ? 'committed' : 'uncommitted'}</Status>
}

function Cell({
  raft,
  rows,
  member,
  column,
}: Props & { readonly member: RaftMember; readonly column: LogColumn }) {
  const { index = 0, write } = column
  const entry = member.entries.find((each) => each.index === index)
  if (!entry)
    return index < member.firstIndex ? (
      <i className="raft-entry" title="In the snapshot" />
    ) : (
      <i data-earlier={column.isFirst && member.syncedIndex > 0} />
    )
  const state = entryState(raft, member, entry)
  const named = write?.entry?.term === entry.term ? write : undefined
  const what = named?.request.text ?? (entry.key || "the leader's first entry")
  const label = `${member.machine}, index ${index}, term ${entry.term}, ${state}: ${what}`
  const leaderRow = rows.findIndex(({ machine }) => machine === member.leader)
  return (
    <span
      key={entry.term}
      className="raft-entry"
      role="img"
      aria-label={label}
      title={label}
      data-state={state}
      data-named={named && true}
      style={
        { '--from-row': leaderRow < 0 ? 0 : leaderRow - rows.indexOf(member) } as CSSProperties
      }
    >
      {named?.name ?? entry.term}
    </span>
  )
}
