import { Code, Link } from 'lucide-react'
import { useState } from 'react'
import { findLesson } from '#teaching/lessons/catalog'
import { hasReview } from '#teaching/lessons/exam/review'
import { textForStudents } from '#teaching/lessons/format/without-solutions'
import { Button } from '../../base/controls/button'
import { DialogFrame } from '../../base/controls/dialog-frame'
import { RadioButtons } from '../../base/controls/fields'
import { Toggle } from '../../base/controls/toggle'
import { LoopbackWarning } from '../../base/modes/loopback-warning'
import { copyLink } from '../../base/sharing/copy-link'
import { downloadText } from '../../base/sharing/download'
import { UncopiedText } from '../../base/sharing/uncopied-text'
import { usePage } from '../../session/owners/contexts'
import type { OpenLesson } from '../../session/teaching/open-lesson'
import { notify } from '../../session/view/ui-state'
import { fileNameOf } from './file-name'
import { closeDialog } from './homework-dialog'
import { encodeLessonHash } from './lesson-link'

/** The dialog that copies a link or embed code for the open lesson or step. */
export function LinkDialog({ open: { source, lesson, status } }: { readonly open: OpenLesson }) {
  const page = usePage()
  const [target, setTarget] = useState<'lesson' | 'step'>('lesson')
  const isHomework = lesson.steps.some(({ solutions }) => solutions[0]?.length === 0)
  const [hidesSolutions, setHidesSolutions] = useState(isHomework)
  const lacksReview = lesson.exam !== undefined && !hasReview(lesson)
  const [hidesReview, setHidesReview] = useState(lacksReview)
  const [allowsOneAttempt, setAllowsOneAttempt] = useState(source.allowsOneAttempt === true)
  const [uncopied, setUncopied] = useState<string>()
  const isBuiltIn = findLesson(source.id) !== undefined
  const copy = async (form: 'link' | 'frame') => {
    const step = target === 'step' ? status.step : undefined
    const text = textForStudents(source.text, { hidesSolutions, hidesReview }, step)
    const hash = encodeLessonHash(
      isBuiltIn
        ? { lesson: { id: source.id }, step, hidesSolutions, hidesReview, allowsOneAttempt }
        : { lesson: { text }, step, hidesSolutions: false, allowsOneAttempt },
    )
    const outcome = await copyLink(hash, {
      frameTitle: form === 'frame' ? lesson.title : undefined,
      fileAdvice: "Send the lesson's file instead.",
    })
    if (outcome.type === 'refused') return setUncopied(outcome.text)
    closeDialog(page)
    if (outcome.type === 'copied') return notify(page, outcome.notice, 'good')
    downloadText(fileNameOf([lesson.title], 'md'), text, 'text/markdown')
    notify(
      page,
      'This lesson is too long for a link, so it was saved as a file. Share the file instead.',
    )
  }
  const targets = [
    { value: 'lesson', label: 'The lesson' },
    { value: 'step', label: `Step ${status.step + 1}` },
  ] as const
  return (
    <DialogFrame title="Share this lesson" onClose={() => closeDialog(page)}>
      <div className="grid gap-4 text-sm" data-testid="lesson-link">
        <p className="text-muted">
          Each student gets their own cluster. Nothing is uploaded
          {isBuiltIn ? '.' : ", because the lesson's text is in the link."}
        </p>
        <LoopbackWarning />
        {lesson.steps.length > 1 && !lesson.exam && (
          <RadioButtons<typeof target>
            label="The link opens"
            value={target}
            choices={targets}
            onChange={setTarget}
          />
        )}
        {lesson.exam && (
          <Toggle isOn={allowsOneAttempt} onChange={setAllowsOneAttempt}>
            Allow only one attempt
          </Toggle>
        )}
        {lesson.exam && !lacksReview && (
          <Toggle isOn={hidesReview} onChange={setHidesReview}>
            Leave out the review, for a graded exam
          </Toggle>
        )}
        {hidesReview && <p className="text-muted">{reviewNote(isBuiltIn)}</p>}
        {!isHomework && !hidesReview && (
          <Toggle isOn={hidesSolutions} onChange={setHidesSolutions}>
            Leave out solutions, for homework
          </Toggle>
        )}
        {hidesSolutions && !hidesReview && (
          <p className="text-muted">
            {homeworkNote(isBuiltIn, target === 'step' && status.step > 0)}
          </p>
        )}
        {uncopied && <UncopiedText text={uncopied} />}
        <div className="flex flex-wrap justify-end gap-2">
          <Button onClick={() => copy('frame')}>
            <Code size={15} aria-hidden /> Copy embed code
          </Button>
          <Button variant="primary" onClick={() => copy('link')}>
            <Link size={15} aria-hidden /> Copy link
          </Button>
        </div>
      </div>
    </DialogFrame>
  )
}

function reviewNote(isBuiltIn: boolean): string {
  const shown = 'Students see their points and goals, but no solutions or explanations.'
  return isBuiltIn ? `${shown} They can still find this exam's review under Learn.` : shown
}

function homeworkNote(isBuiltIn: boolean, opensLaterStep: boolean): string {
  const kept = 'Hints and Run buttons stay.'
  if (isBuiltIn) return `${kept} Students can still find this lesson's solutions under Learn.`
  return opensLaterStep
    ? `${kept} So do the earlier steps' solutions, which set up this step.`
    : kept
}
