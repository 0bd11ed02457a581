// The ways back to a student's seat: on this computer, and from another one.
import { useRef, useState } from 'react'
import type { StudentMembership } from '#teaching/live-class/membership'
import { Button } from '../base/controls/button'
import { carryProgress } from '../base/modes/carried-progress'
import { findMembership, readMemberships, scopeOf } from '../base/modes/class-members'

interface Props {
  readonly code: string
  onChoose(student: StudentMembership): void
}

export function KnownStudents({ code, onChoose }: Props) {
  const known = readMemberships().filter((one) => one.code === code && one.seat)
  if (known.length === 0) return null
  return (
    <>
      <h2 className="font-semibold wrap-anywhere">
        {known.length === 1 ? `Continue as \u2068${known[0]?.name}\u2069?` : 'Who are you?'}
      </h2>
      {known.map((one) => (
        <Button
          key={scopeOf(one)}
          className="min-w-0"
          onClick={() => onChoose(findMembership(scopeOf(one)) ?? one)}
        >
          Continue as <bdi className="truncate">{one.name}</bdi>
        </Button>
      ))}
      <p>Not you? Join with your own name. Each student's work is kept.</p>
    </>
  )
}

export function ProgressPicker({ code, onChoose }: Props) {
  const input = useRef<HTMLInputElement>(null)
  const [error, setError] = useState('')
  const open = async (picker: HTMLInputElement) => {
    const file = picker.files?.[0]
    if (!file) return
    const student = await carryProgress(file, code).catch(
      (cause) => `Couldn't store the file. ${cause}`,
    )
    picker.value = ''
    if (typeof student === 'string') setError(student)
    else onChoose(student)
  }
  return (
    <>
      <p>Did you join on another computer? Your progress file has your seat and your work.</p>
      <Button onClick={() => input.current?.click()}>Open progress file…</Button>
      <input
        className="field"
        ref={input}
        type="file"
        accept=".json"
        hidden
        onChange={({ target }) => open(target)}
      />
      {error && (
        <p role="alert" className="text-red">
          {error}
        </p>
      )}
    </>
  )
}
