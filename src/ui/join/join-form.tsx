import { type FormEvent, useState } from 'react'
import { normalizeCode } from '#teaching/live-class/code'
import { NAME_LENGTH_MAX } from '#teaching/live-class/limits'
import type { StudentMembership } from '#teaching/live-class/membership'
import { Button } from '../base/controls/button'
import { membershipFor } from '../base/modes/class-members'

export interface JoinEntry {
  readonly name: string
  readonly code: string
}

interface Props {
  readonly initial: JoinEntry
  /** Whether the relay has refused the initial code. */
  readonly isCodeWrong?: boolean
  /** Set if the form corrects this student's name. */
  readonly renamed?: StudentMembership
  onJoin(entry: JoinEntry): void
}

export function JoinForm({ initial, isCodeWrong, renamed, onJoin }: Props) {
  const [entry, setEntry] = useState(initial)
  const [error, setError] = useState(
    isCodeWrong ? 'No class has this code. Copy it from the projector, after the # sign.' : '',
  )
  const submit = (event: FormEvent) => {
    event.preventDefault()
    const name = entry.name.replace(/[\s\p{Cc}]+/gu, ' ').trim()
    const code = normalizeCode(entry.code)
    const namesake = membershipFor({ name, code })
    if (name === '') setError('Enter your name.')
    else if (code === '') setError("Enter the class's code.")
    else if (renamed && namesake.seat && namesake.key !== renamed.key)
      setError('Another student on this computer has this name. Add your family name.')
    else onJoin({ name, code })
  }
  return (
    <form className="grid gap-4" onSubmit={submit}>
      <label className="grid gap-1 font-medium">
        Your name
        <input
          className="field"
          // biome-ignore lint/a11y/noAutofocus: the page has no other purpose
          autoFocus
          autoComplete="name"
          maxLength={NAME_LENGTH_MAX}
          value={entry.name}
          onChange={({ target }) => setEntry({ ...entry, name: target.value })}
        />
      </label>
      {(isCodeWrong || initial.code === '') && (
        <label className="grid gap-1 font-medium">
          Class code
          <input
            className="field"
            autoCapitalize="none"
            autoComplete="off"
            spellCheck={false}
            value={entry.code}
            onChange={({ target }) => setEntry({ ...entry, code: target.value })}
          />
        </label>
      )}
      <p role="alert" className="text-red empty:hidden">
        {error}
      </p>
      <Button type="submit" variant="primary">
        {renamed ? 'Save name' : 'Join'}
      </Button>
      <div className="grid gap-2 text-sm text-muted">
        <p>
          Your teacher sees your name, your votes and your progress. They can open a copy of the
          cluster that you use in this class, with its files and your commands.
        </p>
        <p>Your work outside this class stays private.</p>
      </div>
    </form>
  )
}
