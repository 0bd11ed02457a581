import type { ReactNode } from 'react'
import './editor.css'
import type { Panel } from '../session/view/panel-order'
import { EditorPanel } from './editor-panel'
import { TabStrip, type Tool } from './tabs/tab-strip'

export interface Props {
  /** Whether the editor is open, even if behind another tab. */
  readonly hasEditor: boolean
  /** Whether the terminal has taken the whole panel's place. */
  readonly isCovered: boolean
  /** The content of the Lesson tab, whose goals stay in view with other tabs. False without a lesson. */
  readonly lesson: ReactNode
  /** Whether the lesson is to the left of the other tabs, and not above them. */
  readonly isLessonBeside: boolean
  /** Whether Details stands below the lesson or the manifest, and has no tab. */
  readonly hasDetailsBelow: boolean
  /** The content of the tabs after the manifests'. False for one that is closed. */
  readonly tools: { readonly [tool in Tool]: ReactNode }
  readonly front: Panel
}

/**
 * The side panel: a tab for the lesson, each manifest and each open tool. The tabs behind stay mounted,
 * so that an Apply goes on and a story keeps its position.
 */
export default function EditorTabs(props: Props) {
  const { hasEditor, isCovered, lesson, isLessonBeside, hasDetailsBelow, tools, front } = props
  const isLessonWhole = front === 'lesson' || isLessonBeside
  const open = (Object.keys(tools) as Tool[]).filter((tool) => tools[tool])
  const isBelow = (tool: Tool) => tool === 'inspector' && hasDetailsBelow
  const isShown = (tool: Tool) => (isBelow(tool) ? !(front in tools) : front === tool)
  const tabPanel = (panel: Panel) =>
    ({ role: 'tabpanel', id: `${panel}-content`, 'aria-labelledby': `${panel}-tab` }) as const
  return (
    <div className="editor-panel h-full bg-surface" data-two-columns={isLessonBeside || undefined}>
      <TabStrip hasLesson={!!lesson} tools={open.filter((tool) => !isBelow(tool))} front={front} />
      {lesson && (
        <div
          {...tabPanel('lesson')}
          className={isLessonWhole ? 'min-h-0 flex-1' : 'max-h-[35%] shrink-0 overflow-y-auto'}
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
        {open.map((tool) => (
          <div
            key={tool}
            {...(!isBelow(tool) && tabPanel(tool))}
            className={`min-h-0 flex-1 ${isBelow(tool) ? 'border-t border-line-strong' : ''}`}
            hidden={!isShown(tool)}
            data-page-keys={tool === 'follow' || undefined}
          >
            {tools[tool]}
          </div>
        ))}
      </div>
    </div>
  )
}
