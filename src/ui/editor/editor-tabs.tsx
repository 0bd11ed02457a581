import type { CSSProperties, ReactNode } from 'react'
import './editor.css'
import type { Panel, Tool } from '../session/view/panel-order'
import { EditorPanel } from './editor-panel'
import { TabStrip, type ToolTab } from './tabs/tab-strip'

export interface EditorTabsProps {
  /** Whether the editor is open, even if behind another tab. */
  readonly hasEditor: boolean
  /** Whether the terminal has taken the whole panel's place. */
  readonly isCovered: boolean
  /** The content of the Lesson tab, whose goals stay in view with other tabs. False without a lesson. */
  readonly lesson: ReactNode
  /** The lesson's width to the left of the other tabs. Undefined if it shares their column. */
  readonly lessonWidth: number | undefined
  /** Whether Details stands below the lesson or the manifest, and has no tab. */
  readonly hasDetailsBelow: boolean
  readonly tools: readonly (ToolTab & { readonly content: ReactNode })[]
  readonly front: Panel
}

/**
 * The side panel: a tab for the lesson, each manifest and each open tool. The tabs behind stay mounted,
 * so that an Apply goes on and a story keeps its position.
 */
export default function EditorTabs(props: EditorTabsProps) {
  const { hasEditor, isCovered, lesson, lessonWidth, hasDetailsBelow, tools, front } = props
  const isLessonBeside = lessonWidth !== undefined
  const isLessonWhole = front === 'lesson' || isLessonBeside
  const open = tools.map(({ id }) => id)
  const isBelow = (tool: Tool) => tool === 'inspector' && hasDetailsBelow
  const isShown = (tool: Tool) =>
    isBelow(tool) ? open.every((id) => id !== front) : front === tool
  const tabPanel = (panel: Panel) =>
    ({ role: 'tabpanel', id: `${panel}-content`, 'aria-labelledby': `${panel}-tab` }) as const
  return (
    <div
      className="panel editor-panel enlarged"
      style={{ '--lesson-width': `${lessonWidth ?? 0}px` } as CSSProperties}
      data-two-columns={isLessonBeside || undefined}
    >
      <TabStrip hasLesson={!!lesson} tools={tools.filter(({ id }) => !isBelow(id))} front={front} />
      {lesson && (
        <div
          {...tabPanel('lesson')}
          className={
            isLessonWhole ? 'min-h-0 flex-1' : 'flex max-h-[38%] shrink-0 flex-col overflow-y-auto'
          }
          data-page-keys
        >
          {lesson}
        </div>
      )}
      <div
        className="editor-column flex min-h-0 flex-1 flex-col"
        hidden={front === 'lesson' && !open.some(isShown)}
      >
        <div className="min-h-0 flex-1" hidden={front !== 'manifest'}>
          {hasEditor && <EditorPanel isInFront={front === 'manifest' && !isCovered} />}
        </div>
        {tools.map(({ id: tool, content }) => (
          <div
            key={tool}
            {...(!isBelow(tool) && tabPanel(tool))}
            className={`min-h-0 flex-1 ${isBelow(tool) ? 'border-t border-line-strong' : ''}`}
            hidden={!isShown(tool)}
            data-page-keys={tool === 'follow' || undefined}
          >
            {content}
          </div>
        ))}
      </div>
    </div>
  )
}
