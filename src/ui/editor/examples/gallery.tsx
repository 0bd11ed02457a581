import { Eye, Play, Search } from 'lucide-react'
import { type KeyboardEvent, useEffect, useId, useMemo, useRef, useState } from 'react'
import { Heading } from 'react-aria-components/Heading'
import { type Example, examples, findExample, topics } from '#teaching/lessons/examples/catalog'
import { withWorkersOf } from '#teaching/lessons/examples/example'
import { Button } from '../../base/controls/button'
import { CloseButton } from '../../base/controls/close-button'
import { ModalDialog } from '../../base/controls/modal-dialog'
import { small } from '../../base/window-width'
import { DOUBTFUL_HEADING, useAnswers } from '../../commands/answers'
import { YamlText } from '../../marks/yaml-text'
import { usePage } from '../../session/owners/contexts'
import { EXAMPLES_HIDDEN, hidesExamples, leaveExample } from '../../session/teaching/open-example'
import { lessonStore } from '../../session/teaching/open-lesson'
import { openDialog } from '../../session/view/ui-state'
import { openExampleTab, requestEditorAction } from '../editor-commands'
import { HintText } from './hint-text'

/**
 * A dialog that lists the examples by topic. Typing searches them, arrow keys select, Enter plays,
 * Shift+Enter opens, and Ctrl/Cmd+Enter also applies.
 */
export default function Gallery() {
  const page = usePage()
  const onDone = () => openDialog(page, undefined)
  const [text, setText] = useState('')
  const { lab } = page.home.shown
  const { answers, isDoubtful, isLoading, excuse } = useAnswers(text)
  const isSearch = text.trim() !== ''
  const isHidden = lessonStore.use(() => hidesExamples(page))
  const found = useMemo(() => {
    if (isHidden) return []
    const answering = answers.flatMap(
      ({ kind, id }) => (kind === 'example' && findExample(id)) || [],
    )
    return (isSearch ? answering : examples).map((one) => withWorkersOf(lab.get(), one))
  }, [lab, answers, isSearch, isHidden])
  const whyEmpty = isHidden
    ? EXAMPLES_HIDDEN
    : (excuse ?? `No example shows this${isDoubtful ? '' : ', but a lesson in Learn does'}.`)
  const [selectedId, setSelectedId] = useState<string>()
  const selected = found.find(({ id }) => id === selectedId) ?? (isDoubtful ? undefined : found[0])
  const listId = useId()
  const optionId = (id: string) => `${listId}-${id}`
  const listRef = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (!selected) return
    const option = listRef.current?.querySelector(`[data-example="${selected.id}"]`)
    option?.scrollIntoView({ block: 'nearest' })
  }, [selected])

  const open = (example: Example, shouldApply: boolean) => {
    onDone()
    const home = leaveExample(page)
    if (!openExampleTab(home, example)) return
    // Wait one frame, so that the editor has switched to the new tab before it applies.
    if (shouldApply) requestAnimationFrame(() => requestEditorAction(home, 'apply'))
  }
  const play = (example: Example) => {
    if (!example.loadText) return open(example, false)
    onDone()
    void page.features.playExample?.({ id: example.id })
  }
  // Enter waits for the index, if the user is quicker.
  const [enter, setEnter] = useState<'play' | 'open' | 'apply'>()
  useEffect(() => {
    if (!enter || isLoading) return
    setEnter(undefined)
    if (selected && enter === 'play') play(selected)
    else if (selected) open(selected, enter === 'apply')
  })
  const onKeyDown = (event: KeyboardEvent) => {
    const index = selected ? found.indexOf(selected) : -1
    const to = {
      ArrowDown: Math.min(found.length - 1, index + 1),
      ArrowUp: Math.max(0, index - 1),
      PageDown: Math.min(found.length - 1, index + 6),
      PageUp: Math.max(0, index - 6),
    }[event.key]
    if (to !== undefined && found[to]) setSelectedId(found[to].id)
    else if (event.key !== 'Enter') return
    else setEnter(event.ctrlKey || event.metaKey ? 'apply' : event.shiftKey ? 'open' : 'play')
    event.preventDefault()
    event.stopPropagation()
  }
  return (
    <ModalDialog
      boxClassName="flex h-[min(680px,92vh)] w-[min(960px,94vw)] flex-col zoomed:h-140"
      onClose={onDone}
      className="flex min-h-0 flex-1 flex-col"
      data-testid="gallery"
    >
      <div className="flex items-center gap-3 px-5 pt-4 pb-3">
        <Heading slot="title" className="text-lg font-semibold">
          Examples
        </Heading>
        <label className="relative ml-auto w-72 max-w-full">
          <span className="sr-only">Search examples</span>
          <Search size={14} aria-hidden className="absolute top-2.5 left-2.5 text-muted" />
          <input
            // biome-ignore lint/a11y/noAutofocus: a dialog moves the focus to its first field
            autoFocus
            className="field w-full pl-8"
            placeholder="Ask a question"
            role="combobox"
            aria-expanded
            aria-controls={listId}
            aria-activedescendant={selected ? optionId(selected.id) : undefined}
            aria-autocomplete="list"
            value={text}
            onChange={(event) => {
              setText(event.target.value)
              setSelectedId(undefined)
            }}
            onKeyDown={onKeyDown}
            data-testid="gallery-search"
          />
        </label>
        <CloseButton label="Close" onClick={onDone} />
      </div>
      <div className="flex min-h-0 flex-1 border-t border-line">
        <div
          ref={listRef}
          role="listbox"
          id={listId}
          aria-label="Examples"
          aria-busy={isLoading}
          className="w-80 shrink-0 overflow-auto border-r border-line p-2 max-[640px]:w-full"
        >
          {(isSearch ? [isDoubtful ? DOUBTFUL_HEADING : 'Found'] : Object.values(topics)).map(
            (topic) => {
              const members = found.filter((example) => isSearch || example.topic === topic)
              if (members.length === 0) return null
              return (
                // biome-ignore lint/a11y/useSemanticElements: a fieldset may not be in a listbox
                <div
                  key={topic}
                  role="group"
                  aria-labelledby={`${listId} ${topic}`}
                  className="mb-2"
                >
                  <div
                    id={`${listId} ${topic}`}
                    role="presentation"
                    className="sticky -top-2 bg-surface px-3 pt-2 pb-1 text-xs font-semibold text-muted"
                  >
                    {topic}
                  </div>
                  {members.map((example) => (
                    <div
                      key={example.id}
                      id={optionId(example.id)}
                      role="option"
                      aria-selected={example === selected}
                      tabIndex={-1}
                      className={`scroll-mt-7 rounded-lg px-3 py-1.5 text-[13px] ${example === selected ? 'bg-accent-soft font-medium text-accent' : 'hover:bg-hover'}`}
                      onClick={() => (small.matches() ? play(example) : setSelectedId(example.id))}
                      onDoubleClick={() => play(example)}
                      onKeyDown={onKeyDown}
                      data-testid="example"
                      data-example={example.id}
                    >
                      {example.title}
                    </div>
                  ))}
                </div>
              )
            },
          )}
          {found.length === 0 && (
            <p className="p-3 text-[13px] text-muted">{isLoading ? 'Searching…' : whyEmpty}</p>
          )}
        </div>
        {selected && (
          <PreviewPane
            example={selected}
            onOpen={(shouldApply) => open(selected, shouldApply)}
            onPlay={() => play(selected)}
          />
        )}
      </div>
    </ModalDialog>
  )
}

interface PaneProps {
  readonly example: Example
  onOpen(shouldApply: boolean): void
  onPlay(): void
}

function PreviewPane({ example, onOpen, onPlay }: PaneProps) {
  return (
    <div className="flex min-w-0 flex-1 flex-col p-5 max-[640px]:hidden">
      <h3 className="text-base font-semibold">{example.title}</h3>
      <p
        className="mt-1 mb-3 flex items-start gap-2 text-[13px] text-muted"
        data-testid="example-watch"
      >
        <Eye size={15} aria-hidden className="mt-0.5 shrink-0" />
        <span>
          <HintText text={example.watch} />
        </span>
      </p>
      <section
        // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, so keys must reach it
        tabIndex={0}
        aria-label={`${example.script ? 'Script' : 'Manifest'}: ${example.title}`}
        className="min-h-0 flex-1 overflow-auto rounded-lg border border-line bg-page p-3 font-mono text-xs/[18px] whitespace-pre"
      >
        {example.script ?? <YamlText text={example.yaml} />}
      </section>
      <div className="mt-4 flex items-center justify-end gap-2">
        <span className="mr-auto text-xs text-muted">
          {example.loadText
            ? 'Play uses a cluster of its own. Open uses yours.'
            : 'Enter to open, Ctrl/Cmd + Enter to also apply'}
        </span>
        <Button className="h-8" onClick={() => onOpen(false)} data-testid="open-example">
          Open
        </Button>
        <Button
          variant={example.loadText ? undefined : 'primary'}
          className="h-8"
          onClick={() => onOpen(true)}
          data-testid="apply-example"
        >
          {example.script ? 'Open and run' : 'Open and apply'}
        </Button>
        {example.loadText && (
          <Button
            variant="primary"
            icon={Play}
            className="h-8"
            onClick={onPlay}
            data-testid="play-example"
          >
            Play
          </Button>
        )}
      </div>
    </div>
  )
}
