import { ArrowLeft, Code, Link } from 'lucide-react'
import { Button } from '../../base/controls/button'
import { IconButton } from '../../base/controls/icon-button'
import { copyLink } from '../../base/sharing/copy-link'
import { provideVersion } from '../../editor/tabs/example-tabs'
import { ExamplePanel } from '../../lessons/example/example-panel'
import { type ExcerptRow, filesAt } from '../../lessons/example/excerpt'
import { encodeLessonHash } from '../../lessons/homework/lesson-link'
import { playbackStore } from '../../lessons/playback/lesson-playback'
import { hasRun } from '../../lessons/presenter/slides'
import { usePage } from '../../session/owners/contexts'
import type { Page } from '../../session/owners/page'
import { leaveExample } from '../../session/teaching/open-example'
import type { LessonSource } from '../../session/teaching/open-lesson'
import { showManifest } from '../../session/view/panel-order'
import { notify } from '../../session/view/ui-state'
import { playerOf } from './play-example'

/** Copies the example's link, or its embed code if there is a `frameTitle`. */
async function share(page: Page, { id, text }: LessonSource, frameTitle?: string): Promise<void> {
  const [, builtIn] = id.split('example:')
  const hash = builtIn
    ? Promise.resolve(`#example=${builtIn}`)
    : encodeLessonHash({ lesson: { text }, hidesSolutions: false })
  const fileAdvice = "Send the example's file instead."
  const outcome = await copyLink(hash, { frameTitle, fileAdvice })
  if (outcome.type === 'copied') notify(page, outcome.notice, 'good')
  else if (outcome.type === 'refused')
    notify(page, `The browser didn't allow copying. Copy this: ${outcome.text}`, 'bad')
  else notify(page, `This example is too long for a link. ${fileAdvice}`, 'bad')
}

/** The example's panel in the page's side column. */
export default function ExampleColumn({ isBrief }: { readonly isBrief: boolean }) {
  const page = usePage()
  const { open, error } = playbackStore.use()
  const { playback } = playerOf(page)
  const exit = (
    <Button
      variant="quiet"
      icon={ArrowLeft}
      className="-ml-2 h-6 px-1.5 text-xs font-normal text-muted"
      onClick={() => leaveExample(page)}
      data-testid="leave-example"
    >
      Back to my cluster
    </Button>
  )
  if (!open || !playback) {
    return (
      <div className="enlarged h-full bg-surface p-3">
        {exit}
        <p role={error ? 'alert' : 'status'}>{error ?? 'Starting the cluster…'}</p>
      </div>
    )
  }
  const edit = ({ file: name, number = 1 }: ExcerptRow) => {
    const moment = { step: open.status.step, hasRun: hasRun(open) }
    const file = filesAt(open.lesson, moment).find((one) => one.name === name)
    if (!file || !provideVersion(page, name, file.text, number)) return
    page.editor.showFile(name)
    showManifest(page)
  }
  const header = (
    <span className="flex items-center">
      {exit}
      <IconButton
        icon={Link}
        label="Copy link to this example"
        className="btn-quiet h-6 text-muted"
        onClick={() => void share(page, open.source)}
      />
      <IconButton
        icon={Code}
        label="Copy embed code"
        className="btn-quiet h-6 text-muted in-data-[presenter=true]:hidden"
        onClick={() => void share(page, open.source, open.lesson.title)}
      />
    </span>
  )
  return (
    <ExamplePanel open={open} playback={playback} exit={header} onEdit={edit} isBrief={isBrief} />
  )
}
