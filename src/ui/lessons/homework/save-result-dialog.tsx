import { Save } from 'lucide-react'
import { useEffect, useState } from 'react'
import { describeAttempt } from '#teaching/lessons/exam/attempt'
import { describeExam } from '#teaching/lessons/exam/verify-exam'
import { type LessonResult, serializeResult } from '#teaching/lessons/results/result-file'
import { checkFile, type ResultRow, resultRows } from '#teaching/lessons/results/result-rows'
import { Button } from '../../base/controls/button'
import { DialogFrame } from '../../base/controls/dialog-frame'
import { TextField } from '../../base/controls/fields'
import { packagedLesson } from '../../base/modes/scorm-mode'
import { downloadText } from '../../base/sharing/download'
import { usePage } from '../../session/owners/contexts'
import type { OpenLesson } from '../../session/teaching/open-lesson'
import { notify } from '../../session/view/ui-state'
import { probePackage } from '../scorm/probe-package'
import { fileNameOf } from './file-name'
import { closeDialog, studentStore } from './homework-dialog'
import { collectResult } from './own-result'
import { pageVerifier } from './page-verifier'
import { OUTCOME_WORDS, OutcomeIcon } from './step-outcome'

interface Preview {
  /** Undefined while the runs are collected. */
  readonly result?: Omit<LessonResult, 'name'>
  /** The row that the teacher will see. Undefined while the result is replayed. */
  readonly row?: ResultRow
  readonly error?: string
  /** True if the replay's worker can't start, because the LMS no longer serves the package. */
  readonly isUnchecked?: boolean
}

/** Collects the result as it is when the dialog opens, and verifies it as the teacher will. */
function usePreview(current: OpenLesson): Preview {
  const [open] = useState(current)
  const [preview, setPreview] = useState<Preview>({})
  useEffect(() => {
    const closed = new AbortController()
    const verify = async () => {
      const result = await collectResult(open)
      setPreview({ result })
      if (packagedLesson() && (await probePackage()) !== 'available') {
        return setPreview({ result, isUnchecked: true })
      }
      const text = serializeResult({ ...result, name: '' })
      const checked = await checkFile('', text, pageVerifier(open.lesson, closed.signal))
      setPreview({ result, row: resultRows(open.lesson, [checked])[0]! })
    }
    verify().catch((error) => closed.signal.aborted || setPreview({ error: String(error) }))
    return () => closed.abort()
  }, [open])
  return preview
}

/** The dialog in which a student saves the file to hand in. */
export function SaveResultDialog({ open }: { readonly open: OpenLesson }) {
  const page = usePage()
  const preview = usePreview(open)
  const [name, setName] = useState(studentStore(page).getState().name)
  const [error, setError] = useState<string>()
  const save = async () => {
    if (name.trim() === '') return setError('Enter your name.')
    const result = { ...(preview.result ?? (await collectResult(open))), name: name.trim() }
    downloadText(fileNameOf([result.name, result.lesson], 'result.json'), serializeResult(result))
    closeDialog(page)
    notify(page, 'Result saved. Send the file to your teacher.', 'good')
  }
  return (
    <DialogFrame title="Save your result" onClose={() => closeDialog(page)}>
      <form
        className="grid gap-4 text-sm"
        data-testid="save-result"
        onSubmit={(event) => {
          event.preventDefault()
          save().catch((failure) => setError(`Couldn't save the result: ${String(failure)}`))
        }}
      >
        <p className="text-muted">
          The file has what you did and typed{' '}
          {open.lesson.exam
            ? 'in this exam.'
            : 'to solve this lesson, with your predictions and the hints you used.'}{' '}
          Your teacher replays it. Nothing is uploaded.
        </p>
        <TextField
          label="Your name"
          hint="as your teacher knows it"
          value={name}
          autoFocus
          {...(error ? { error } : {})}
          onChange={(text) => {
            setName(text)
            setError(undefined)
          }}
        />
        <div role="status" data-testid="result-preview">
          <PreviewText open={open} {...preview} />
        </div>
        <Button type="submit" variant="primary" className="justify-self-start">
          <Save size={15} aria-hidden /> Save result
        </Button>
      </form>
    </DialogFrame>
  )
}

function PreviewText({ open, row, error, isUnchecked }: Preview & { readonly open: OpenLesson }) {
  if (isUnchecked) return <p>Your result can't be checked here now, but you can save it.</p>
  if (error) return <p className="text-red">Couldn't check your result: {error}</p>
  if (!row) return <p className="text-muted">Replaying your result to check it…</p>
  const { scores, status, reason } = row
  if (!scores && status === "can't be verified here") {
    return <p>Your steps are in the file, but this version can't verify them all. {reason}</p>
  }
  if (!scores) {
    return <p className="text-red">This result won't be verified. {reason} Restart the lesson.</p>
  }
  if (scores.exam) {
    return (
      <p>
        Your teacher will see {describeExam(scores.exam)} {describeAttempt(scores.attempt)}
      </p>
    )
  }
  return (
    <>
      <p className="mb-1 font-medium">
        Your teacher will see {scores.stepsDone} of {scores.steps.length} steps done.
      </p>
      <ol className="grid gap-0.5">
        {scores.steps.map((outcome, step) => (
          <li key={open.lesson.steps[step]?.line} className="flex items-center gap-2">
            <OutcomeIcon outcome={outcome} />
            <span className="flex-1">{open.lesson.steps[step]?.title}</span>
            <span className="text-muted">{OUTCOME_WORDS[outcome]}</span>
          </li>
        ))}
      </ol>
    </>
  )
}
