// Shows the teacher what goes to the students, before anything is sent.

import { useEffect, useState } from 'react'
import { useStore } from 'zustand'
import type { RecordedRun } from '#engine/lab/runs/run'
import { filesIn, secretsIn } from '#engine/lab/runs/run-contents'
import { serializeRun } from '#engine/lab/runs/run-file'
import { type ClassRules, openRules } from '#teaching/lessons/exam/class-rules'
import { hasReview } from '#teaching/lessons/exam/review'
import { hasTrait } from '#teaching/lessons/format/lesson-traits'
import { withoutReview } from '#teaching/lessons/format/without-solutions'
import { randomCode } from '#teaching/live-class/code'
import { TITLE_LENGTH_MAX } from '#teaching/live-class/limits'
import { fitsInParts } from '#teaching/live-class/parts'
import { clip } from '#teaching/live-class/state'
import { Button } from '../../base/controls/button'
import { RadioButtons } from '../../base/controls/fields'
import { Toggle } from '../../base/controls/toggle'
import { currentSharedPage } from '../../runs/shared-page'
import { usePage, useSession } from '../../session/owners/contexts'
import type { Page } from '../../session/owners/page'
import { SHARED_COPY_WARNING } from '../../session/runs/copy-record'
import { THIS_BUILD } from '../../session/runs/this-build'
import { lessonStore, type OpenLesson } from '../../session/teaching/open-lesson'
import { notify, openDialog } from '../../session/view/ui-state'
import type { DestinationFile } from './destination'
import { privateScreenStore } from './projector'
import type { ClassRecord } from './record/class-record'
import { ConfirmRules } from './record/confirm-rules'
import type { RulesEntry } from './record/entries'
import { needsConfirmation, rulesToBring } from './record/rule-changes'
import { RuleSwitches } from './record/rule-switches'
import { openRecord } from './record/verifying'
import { teachingStore } from './teaching'

interface Offer {
  readonly title: string
  readonly file: DestinationFile
}

function lessonOffer(open: OpenLesson, rules: ClassRules): Offer {
  const { lesson, status } = open
  const text = rules.hidesSolutions
    ? withoutReview(open.source.text, status.step)
    : open.source.text
  const source = { id: open.source.id, text }
  if (lesson.exam) return { title: lesson.title, file: { lesson: source, rules } }
  const suffix = lesson.steps.length > 1 ? `, step ${status.step + 1}` : ''
  const file = hasTrait(lesson, 'ownPage') ? { example: source } : { lesson: source }
  return { title: lesson.title + suffix, file: { ...file, step: status.step } }
}

/** Where the switches start. Of a lesson that isn't an exam, only `hidesSolutions` is used. */
function initialRules(record: ClassRecord, { source, lesson }: OpenLesson): ClassRules {
  const sent = record.find('lesson', source.id) ?? source
  const hidesSolutions = lesson.exam ? !hasReview(lesson) : sent.text !== source.text
  const allowsOneAttempt = source.allowsOneAttempt === true
  return rulesToBring(record, source.id, {
    allowsOneAttempt,
    hidesSolutions,
    countsAfterReview: !hidesSolutions,
  })
}

/** Only the tabs that the run already has go with it, so the others stay private. */
function clusterOffer(page: Page, run: RecordedRun): Offer {
  const shared = currentSharedPage(page, { note: '' })
  const files = filesIn(run)
  const texts = shared.texts.filter(({ name }) => files.includes(name))
  const file = { run: serializeRun({ ...run, ...THIS_BUILD, page: { ...shared, texts } }) }
  return { title: "your teacher's cluster", file }
}

/** Returns an error for the teacher. Undefined on success. */
function bring(page: Page, { title, file }: Offer): string | undefined {
  const text = JSON.stringify(file)
  if (!fitsInParts(text)) return 'This run is too large to send. Use Save this run instead.'
  const destination = { id: randomCode(12), title: clip(title, TITLE_LENGTH_MAX) }
  const brought = { destination, text }
  teachingStore(page).setState(
    'example' in file ? { broughtExample: brought } : { brought, broughtExample: undefined },
  )
  openDialog(page, undefined)
  notify(page, 'Sent to the class.', 'good')
  return undefined
}

interface Props {
  readonly classId: string
  readonly showsNames: boolean
  onBack(): void
}

export function BringView({ classId, showsNames, onBack }: Props) {
  const page = usePage()
  const { engine } = useSession()
  const open = lessonStore.use((state) => state.open)
  const isOpening = lessonStore.use((state) => state.opening !== undefined)
  const hasPrivateScreen = privateScreenStore.use((state) => state.isOpen)
  const [target, setTarget] = useState<'step' | 'cluster'>('step')
  const record = openRecord(classId)
  const { entries, error: storageError } = useStore(record.store)
  // Only the switches that the teacher has touched, so that the others follow another window.
  const [changes, setChanges] = useState<Partial<ClassRules>>({})
  const [isConfirming, setConfirming] = useState(false)
  const [run, setRun] = useState<RecordedRun>()
  const [error, setError] = useState<string>()
  useEffect(() => void engine.lab.run().then(setRun, (cause) => setError(String(cause))), [engine])
  const draft: RulesEntry | undefined =
    open && target === 'step'
      ? { kind: 'rules', id: open.source.id, rules: { ...initialRules(record, open), ...changes } }
      : undefined
  const lesson = open && draft && lessonOffer(open, draft.rules)
  const isExam = open?.lesson.exam !== undefined
  const hasSolutions = isExam
    ? hasReview(open.lesson)
    : open?.lesson.steps.slice(open.status.step).some(({ solutions }) => solutions[0]?.length)
  const exam = isExam ? draft : undefined
  const stored = exam && record.rulesOf(exam.id)
  const hidesSolutions = draft?.rules.hidesSolutions === true
  const change = (more: Partial<ClassRules>) => setChanges({ ...changes, ...more })
  // Leaving the solutions out also excludes retakes after a review. Showing them doesn't undo that.
  const setHidesSolutions = (isOn: boolean) => {
    const before = stored ?? openRules
    const isNewlyHidden = isOn && !before.hidesSolutions
    change({ hidesSolutions: isOn, countsAfterReview: before.countsAfterReview && !isNewlyHidden })
  }
  const send = async () => {
    const isStored = !exam || (await record.write([exam]))
    setConfirming(false)
    setError(
      isStored ? bring(page, lesson ?? clusterOffer(page, run!)) : record.store.getState().error,
    )
  }
  const submit = () => (exam && needsConfirmation(record, exam) ? setConfirming(true) : send())
  if (!entries && !storageError) return <p role="status">Opening the record…</p>
  if (exam && isConfirming) {
    const cancel = () => {
      setConfirming(false)
      if (stored) setChanges({})
    }
    return (
      <ConfirmRules
        record={record}
        draft={exam}
        showsNames={showsNames}
        isListHidden={hasPrivateScreen}
        submitLabel="Change and bring"
        onConfirm={send}
        onCancel={cancel}
      />
    )
  }
  return (
    <>
      {open && !page.isExample && (
        <RadioButtons<typeof target>
          label="Every student's playground opens"
          value={target}
          choices={[
            { value: 'step', label: isExam ? 'This exam' : 'This step of the lesson' },
            { value: 'cluster', label: 'My cluster as it is now' },
          ]}
          onChange={setTarget}
        />
      )}
      {lesson && page.isExample ? (
        <p>
          The example <b>{lesson.title}</b> plays in front of each student's work, and changes none
          of it.
        </p>
      ) : lesson ? (
        <p>
          Students get <b>{lesson.title}</b>, each in a new cluster. The lesson's text goes with it,{' '}
          {hasSolutions && !hidesSolutions ? 'including' : 'without'} its solutions. None of your
          files do.
        </p>
      ) : (
        run && <ClusterContents run={run} />
      )}
      {lesson && hasSolutions && (
        <Toggle isOn={hidesSolutions} onChange={setHidesSolutions}>
          {isExam ? 'Leave out solutions and explanations' : 'Leave out solutions'}
        </Toggle>
      )}
      {exam && <RuleSwitches record={record} draft={exam} onChange={change} />}
      {exam && stored && (
        <Toggle
          isOn={exam.rules.round > stored.round}
          onChange={(isOn) =>
            change({
              round: stored.round + Number(isOn),
              countsPractice: !isOn && stored.countsPractice,
            })
          }
        >
          Start over, and treat all attempts so far as practice
        </Toggle>
      )}
      <p className="text-muted">Each student's own run is kept. Students who join later follow.</p>
      <p role="alert" className="text-red empty:hidden">
        {error}
      </p>
      <div className="flex gap-2">
        <Button variant="primary" disabled={isOpening || (!lesson && !run)} onClick={submit}>
          Bring everyone
        </Button>
        <Button autoFocus onClick={onBack}>
          Cancel
        </Button>
      </div>
    </>
  )
}

function ClusterContents({ run }: { readonly run: RecordedRun }) {
  const isCopy = usePage().run.start.copy !== undefined
  const lists = { Files: filesIn(run), Secrets: secretsIn(run) }
  return (
    <>
      <p>
        Students get a copy of your cluster and its history. They can read every command that you
        typed in it, and these:
      </p>
      <dl className="grid grid-cols-[auto_minmax(0,1fr)] gap-x-4 gap-y-1" data-testid="brought">
        {Object.entries(lists).map(([label, names]) => (
          <div key={label} className="contents">
            <dt className="font-semibold">{label}</dt>
            <dd translate="no" className="font-mono text-[13px] wrap-anywhere">
              {names.join(', ') || <span className="font-sans text-muted">None</span>}
            </dd>
          </div>
        ))}
      </dl>
      {isCopy && <p className="rounded-lg bg-amber-soft p-2">{SHARED_COPY_WARNING}</p>}
    </>
  )
}
