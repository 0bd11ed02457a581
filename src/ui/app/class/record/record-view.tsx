// The teacher's record with its files. It needs neither a connection nor a cluster.
import { useState } from 'react'
import { useStore } from 'zustand'
import { type ClassRules, openRules } from '#teaching/lessons/exam/class-rules'
import { Button } from '../../../base/controls/button'
import { downloadText } from '../../../base/sharing/download'
import { formatCount } from '../../../base/words'
import { FileButton } from '../../../lessons/homework/file-button'
import { BackupNote } from './backup-note'
import { ConfirmRules } from './confirm-rules'
import type { RecordFile, RulesEntry } from './entries'
import { isPending, isRejected } from './grade'
import { GradeTable } from './grade-table'
import { gradesCsv } from './grades'
import { parseRecord } from './parse-record'
import { backupOf, fileNameOf } from './record-backup'
import { mergeFile } from './rule-changes'
import { RuleSwitches } from './rule-switches'
import { openRecord, verifyAgain } from './verifying'

const OTHER_CLASS = "This file is of another class. Adding it can't be undone."

/** A change of an exam's rules that the teacher hasn't confirmed. */
interface Proposal {
  readonly id: string
  readonly rules: Partial<ClassRules>
  /** Undefined unless the rules are from a file. */
  readonly onAnswer?: () => void
}

export function RecordView(props: { readonly classId: string; readonly showsNames: boolean }) {
  const record = openRecord(props.classId)
  const { entries, error } = useStore(record.store)
  const [status, setStatus] = useState<{ text?: string; otherClass?: RecordFile }>({})
  const [proposal, setProposal] = useState<Proposal>()
  const [focused, setFocused] = useState<string>()
  const results = record.all('result').filter(({ steps }) => steps)
  const left = record.intactResults().filter(isPending).length
  const fail = (cause: unknown) =>
    setStatus({ text: `The file couldn't be read or saved: ${cause}` })
  const merge = async (file: RecordFile) => {
    setStatus({ text: 'Adding the file…' })
    const unconfirmed = await mergeFile(record, file)
    // A backup may overwrite the file's rules once this returns.
    for (const entry of unconfirmed ?? [])
      await new Promise<void>((onAnswer) => setProposal({ ...entry, onAnswer }))
    setStatus(unconfirmed ? { text: 'Added the file to this record.' } : {})
    return unconfirmed && file
  }
  const open = async (json: string) => {
    const file = parseRecord(json)
    if (typeof file === 'string') setStatus({ text: file })
    else if (file.classId === record.classId) return merge(file)
    else setStatus({ text: OTHER_CLASS, otherClass: file })
    return undefined
  }
  if (!entries) return <p role="status">{error ?? 'Opening the record…'}</p>
  if (proposal) {
    const { id, rules, onAnswer } = proposal
    const draft: RulesEntry = {
      kind: 'rules',
      id,
      rules: { ...openRules, ...record.rulesOf(id), ...rules },
    }
    const close = (isAnswered: boolean) => {
      setProposal(undefined)
      setFocused(id)
      if (isAnswered) onAnswer?.()
      else setStatus({})
    }
    return (
      <ConfirmRules
        key={id}
        record={record}
        draft={draft}
        showsNames={props.showsNames}
        submitLabel="Change rules"
        onConfirm={() => record.write([draft]).then(close)}
        onCancel={() => close(true)}
      >
        {onAnswer ? (
          <p>The file's results were added, but the file has other rules for this exam.</p>
        ) : (
          <RuleSwitches
            record={record}
            draft={draft}
            onChange={(changes) => setProposal({ id, rules: { ...rules, ...changes } })}
          />
        )}
        <p className="text-muted">Students get new rules when you next bring them to this exam.</p>
      </ConfirmRules>
    )
  }
  return (
    <div className="grid grid-cols-[minmax(0,1fr)] gap-3 text-sm" data-testid="record">
      <div className="flex flex-wrap items-center gap-1.5">
        <Button
          onClick={() => downloadText(`${fileNameOf(record)}.csv`, gradesCsv(record), 'text/csv')}
        >
          Export CSV
        </Button>
        <Button onClick={() => backupOf(record).download().catch(fail)}>Save record</Button>
        <FileButton
          accept=".json"
          testId="record-file"
          onFiles={([file]) => file?.text().then(open).catch(fail)}
        >
          Open record…
        </FileButton>
        {results.some(isRejected) && (
          <Button onClick={() => verifyAgain(record)}>Verify again</Button>
        )}
        {left > 0 && (
          <label className="ml-auto flex items-center gap-2 text-muted tabular-nums">
            Replaying, {formatCount(left, 'result')} left
            <progress className="w-32" max={results.length} value={results.length - left} />
          </label>
        )}
      </div>
      <BackupNote record={record} addFile={open} onError={fail} />
      <p role="alert" className="text-red empty:hidden">
        {error}
      </p>
      <p role="status" className="flex items-center gap-2 empty:hidden">
        {status.text}
        {status.otherClass && <Button onClick={() => merge(status.otherClass!)}>Add anyway</Button>}
      </p>
      <GradeTable
        focused={focused}
        onChangeRules={(id) => setProposal({ id, rules: {} })}
        record={record}
        showsNames={props.showsNames}
      />
    </div>
  )
}
