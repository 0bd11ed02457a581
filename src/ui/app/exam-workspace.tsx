import '../editor/editor.css'
import { useEffect, useState } from 'react'
import { lazyComponent } from '../base/loading/lazy-component'
import { commandEditStore } from '../editor/command-edits/command-edits'
import ExamScreen from '../lessons/exam/exam-screen'
import { MessageList } from '../narrator/message-row'
import TerminalPanel from '../terminal/terminal-panel'
import { ClassCopy } from './class-slots'
import { loadExamReview } from './load-exam-review'
import { Lazy } from './workspace'

const EditorPanel = lazyComponent(() =>
  import('../editor/editor-panel').then((part) => ({ default: part.EditorPanel })),
)

/** The exam's screen with the page's terminal and editor. */
export default function ExamWorkspace() {
  const [isReviewLoaded, setIsReviewLoaded] = useState(false)
  useEffect(() => void loadExamReview().then(() => setIsReviewLoaded(true)), [])
  const editor = commandEditStore.use(({ edits }) => edits.length > 0) && (
    <Lazy what="The editor" fallback={null}>
      <div className="panel editor-panel">
        <EditorPanel isInFront />
      </div>
    </Lazy>
  )
  const terminal = <TerminalPanel isShown canHide={false} />
  return (
    <div className="contents" data-review-loaded={isReviewLoaded}>
      <ExamScreen terminal={terminal} editor={editor} />
      <MessageList />
      <ClassCopy />
    </div>
  )
}
