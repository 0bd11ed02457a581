import type { ReactNode } from 'react'
import './editor.css'
import { EditorPanel } from './editor-panel'
import { FOLLOW_PANEL_ID, FOLLOW_TAB_ID, TabStrip } from './tabs/tab-strip'

interface Props {
  /** Whether the editor is open, even if behind Follow. */
  readonly hasEditor: boolean
  /** The content of the Follow tab. False while no story is open. */
  readonly follow: ReactNode
  readonly showsFollow: boolean
}

/**
 * The left panel: a tab for each manifest, and one for Follow. The tab behind stays mounted, so
 * that an Apply goes on and a story keeps its position.
 */
export default function EditorTabs({ hasEditor, follow, showsFollow }: Props) {
  return (
    <div className="editor-panel flex h-full flex-col bg-surface">
      <TabStrip hasFollow={follow !== false} showsFollow={showsFollow} />
      <div className="min-h-0 flex-1" hidden={showsFollow}>
        {hasEditor && <EditorPanel />}
      </div>
      {follow && (
        <div
          role="tabpanel"
          id={FOLLOW_PANEL_ID}
          aria-labelledby={FOLLOW_TAB_ID}
          className="min-h-0 flex-1"
          hidden={!showsFollow}
          data-page-keys
        >
          {follow}
        </div>
      )}
    </div>
  )
}
