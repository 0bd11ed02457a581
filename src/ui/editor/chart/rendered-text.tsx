import { useEffect, useRef, useState } from 'react'
import { lineDiff } from '../../marks/diff/line-diff'
import { useTypeScale } from '../../session/view/presenter-mode'
import { APPEARANCE, typeOptions } from '../monaco/manifest-editor'
import { monaco, PLAIN_YAML } from '../monaco/monaco'
import { createNoteSurface } from '../monaco/note-surface'
import { RenderedNotes } from '../notes/file-notes'
import type { NoteSurface } from '../text/text-editor'

interface Props {
  readonly text: string
  readonly isHidden: boolean
  /** The namespace of the chart's release. Undefined unless it is installed. */
  readonly namespace: string | undefined
}

/** A read-only view of Helm's output. It marks the lines that last changed, and scrolls to them. */
export default function RenderedText({ text, isHidden, namespace }: Props) {
  const container = useRef<HTMLDivElement>(null)
  const view = useRef<monaco.editor.IStandaloneCodeEditor>(undefined)
  const [surface, setSurface] = useState<NoteSurface>()
  const scale = useTypeScale()
  useEffect(() => {
    const editor = monaco.editor.create(container.current!, {
      ...APPEARANCE,
      language: PLAIN_YAML,
      readOnly: true,
      wordWrap: 'on',
      contextmenu: false,
      renderLineHighlight: 'none',
      ariaLabel: 'Rendered manifest',
    })
    view.current = editor
    setSurface(createNoteSurface(editor))
    return () => editor.dispose()
  }, [])
  useEffect(() => view.current?.updateOptions(typeOptions(scale)), [scale])
  useEffect(() => {
    const editor = view.current!
    const [before, scrollTop] = [editor.getValue(), editor.getScrollTop()]
    editor.setValue(text)
    editor.setScrollTop(scrollTop)
    const lines = before === '' ? [] : changedLines(before, editor.getValue())
    const options = { isWholeLine: true, className: 'changed-line' }
    editor.createDecorationsCollection(
      lines.map((line) => ({ range: new monaco.Range(line, 1, line, 1), options })),
    )
    if (lines[0]) editor.revealLineInCenterIfOutsideViewport(lines[0])
  }, [text])
  return (
    <div className="relative min-h-0 flex-1" hidden={isHidden}>
      <div ref={container} translate="no" className="editor-text absolute inset-0" />
      {surface && namespace && (
        <RenderedNotes surface={surface} text={text} namespace={namespace} />
      )}
      {text.trim() === '' && (
        <p className="absolute inset-0 bg-surface px-3 py-2 text-xs text-muted">
          Nothing is rendered with these values.
        </p>
      )}
    </div>
  )
}

const changedLines = (before: string, after: string): readonly number[] =>
  lineDiff(before, after)
    .filter(({ kind }) => kind !== 'removed')
    .flatMap(({ kind }, index) => (kind === 'added' ? index + 1 : []))
