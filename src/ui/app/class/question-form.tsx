import { type FormEvent, useState } from 'react'
import { CHOICES_MAX, SENTENCE_LENGTH_MAX } from '#teaching/live-class/limits'
import { Button } from '../../base/controls/button'
import { usePage } from '../../session/owners/contexts'
import { openDialog } from '../../session/view/ui-state'
import { askOwn } from './asking'

/** The form for the teacher's own question. */
export function QuestionForm({ onBack }: { onBack(): void }) {
  const page = usePage()
  const [text, setText] = useState('')
  const [error, setError] = useState('')
  const submit = (event: FormEvent) => {
    event.preventDefault()
    const lines = text.split('\n').flatMap((line) => line.trim() || [])
    const [question = '', ...choices] = lines
    if (choices.length < 2 || choices.length > CHOICES_MAX) {
      setError(`Write a question, and 2 to ${CHOICES_MAX} choices below it.`)
    } else if (lines.some((line) => line.length > SENTENCE_LENGTH_MAX)) {
      setError(`A line is too long. Use at most ${SENTENCE_LENGTH_MAX} characters.`)
    } else {
      askOwn(page, { question, choices })
      openDialog(page, undefined)
    }
  }
  return (
    <form className="grid gap-3" onSubmit={submit}>
      <label className="grid gap-1 font-medium">
        Your question, and then one choice on each line
        <textarea
          // biome-ignore lint/a11y/noAutofocus: the only field of a form that the user opened
          autoFocus
          rows={6}
          className="field h-auto p-2 font-normal"
          placeholder={'Does the site still respond?\nYes\nNo'}
          onChange={({ target }) => setText(target.value)}
        />
      </label>
      <p role="alert" className="text-red empty:hidden">
        {error}
      </p>
      <div className="flex gap-2">
        <Button type="submit" variant="primary">
          Ask
        </Button>
        <Button onClick={onBack}>Cancel</Button>
      </div>
    </form>
  )
}
