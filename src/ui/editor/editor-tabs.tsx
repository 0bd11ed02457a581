import type { ReactNode } from 'react'
import './editor.css'
import type { Panel } from '../session/view/panel-order'
import { EditorPanel } from './editor-panel'
import {
  FOLLOW_PANEL_ID,
  FOLLOW_TAB_ID,
  LESSON_PANEL_ID,
  LESSON_TAB_ID,
  TabStrip,
} from './tabs/tab-strip'

interface Props {
  /** Whether the editor is open, even if behind another tab. */
  readonly hasEditor: boolean
  /** Whether the terminal has taken the whole panel's place. */
  readonly isCovered: boolean
  /** The content of the Lesson tab, which stays in view with a manifest. False without a lesson. */
  readonly lesson: ReactNode
  /** Whether the lesson is to the left of the manifest, and not above it. */
  readonly isLessonBeside: boolean
  /** The content of the Follow tab. False while no story is open. */
  readonly follow: ReactNode
  readonly front: Panel
}

/**
 * The left panel: a tab for the lesson, each manifest and Follow. The tab behind stays mounted, so
 * that an Apply goes on and a story keeps its position.
 */
export default function EditorTabs(props: Props) {
  const { hasEditor, isCovered, lesson, isLessonBeside, follow, front } = props
  const isLessonWhole = front === 'lesson' || isLessonBeside
  return (
    <div className="editor-panel h-full bg-surface" data-two-columns={isLessonBeside || undefined}>
      <TabStrip hasLesson={lesson !== false} hasFollow={follow !== false} front={front} />
      {lesson && (
        <div
          role="tabpanel"
          id={LESSON_PANEL_ID}
          aria-labelledby={LESSON_TAB_ID}
          className={isLessonWhole ? 'min-h-0 flex-1' : 'max-h-[35%] shrink-0 overflow-y-auto'}
          hidden={front === 'follow'}
          data-page-keys
        >
          {lesson}
        </div>
      )}
      <div className="editor-column min-h-0 flex-1" hidden={front !== 'manifest'}>
        {hasEditor && <EditorPanel isInFront={front === 'manifest' && !isCovered} />}
      </div>
      {follow && (
        <div
          role="tabpanel"
          id={FOLLOW_PANEL_ID}
          aria-labelledby={FOLLOW_TAB_ID}
          className="min-h-0 flex-1"
          hidden={front !== 'follow'}
          data-page-keys
        >
          {follow}
        </div>
      )}
    </div>
  )
}
