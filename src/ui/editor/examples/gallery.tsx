import { Eye, Search, X } from 'lucide-react'
import { type KeyboardEvent, useEffect, useId, useMemo, useRef, useState } from 'react'
import { Dialog } from 'react-aria-components/Dialog'
import { Heading } from 'react-aria-components/Heading'
import { Modal, ModalOverlay } from 'react-aria-components/Modal'
import { askEditor, openExampleTab } from '../editor-commands'
import { type Example, examples } from './'
import { topics } from './example'
import { YamlText } from './yaml-text'

interface Props {
  onDone(): void
  /** Called after an example has been opened in a tab. */
  onOpened(): void
}

/**
 * A dialog that lists the examples by topic. Typing filters them, arrow keys select, Enter opens,
 * and Ctrl/Cmd+Enter also applies.
 */
export default function Gallery({ onDone, onOpened }: Props) {
  const [text, setText] = useState('')
  const found = useMemo(() => search(text), [text])
  const [wanted, setWanted] = useState<string>()
  const chosen = found.find(({ id }) => id === wanted) ?? bestOf(found, text)
  const list = useId()
  const optionId = (id: string) => `${list}-${id}`
  const box = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (!chosen) return
    const option = box.current?.querySelector(`[data-example="${chosen.id}"]`)
    option?.scrollIntoView({ block: 'nearest' })
  }, [chosen])

  const open = (example: Example, applies: boolean) => {
    onDone()
    if (!openExampleTab(example)) return
    onOpened()
    // Wait one frame, so that the editor has switched to the new tab before it applies.
    if (applies) requestAnimationFrame(() => askEditor('apply'))
  }
  const onKeyDown = (event: KeyboardEvent) => {
    const at = chosen ? found.indexOf(chosen) : -1
    const to = {
      ArrowDown: Math.min(found.length - 1, at + 1),
      ArrowUp: Math.max(0, at - 1),
      PageDown: Math.min(found.length - 1, at + 6),
      PageUp: Math.max(0, at - 6),
    }[event.key]
    if (to !== undefined && found[to]) setWanted(found[to].id)
    else if (event.key === 'Enter' && chosen) open(chosen, event.ctrlKey || event.metaKey)
    else return
    event.preventDefault()
    event.stopPropagation()
  }
  return (
    <ModalOverlay
      isOpen
      isDismissable
      onOpenChange={(isOpen) => !isOpen && onDone()}
      className="veil"
    >
      <Modal className="flex h-[min(680px,92vh)] w-[min(960px,94vw)] flex-col rounded-2xl border border-line bg-surface shadow-xl">
        <Dialog className="flex min-h-0 flex-1 flex-col outline-none" data-testid="gallery">
          <div className="flex items-center gap-3 px-5 pt-4 pb-3">
            <Heading slot="title" className="text-lg font-semibold">
              Examples
            </Heading>
            <label className="relative ml-auto w-72 max-w-full">
              <span className="sr-only">Search examples</span>
              <Search size={14} aria-hidden className="absolute top-2.5 left-2.5 text-muted" />
              <input
                autoFocus
                className="field w-full pl-8"
                placeholder="Search"
                role="combobox"
                aria-expanded
                aria-controls={list}
                aria-activedescendant={chosen ? optionId(chosen.id) : undefined}
                aria-autocomplete="list"
                value={text}
                onChange={(event) => {
                  setText(event.target.value)
                  setWanted(undefined)
                }}
                onKeyDown={onKeyDown}
                data-testid="gallery-search"
              />
            </label>
            <button type="button" className="icon-btn" aria-label="Close" onClick={onDone}>
              <X size={15} aria-hidden />
            </button>
          </div>
          <div className="flex min-h-0 flex-1 border-t border-line">
            <div
              ref={box}
              role="listbox"
              id={list}
              aria-label="Examples"
              className="w-80 shrink-0 overflow-auto border-r border-line p-2 max-[640px]:w-full"
            >
              {topics.map((topic) => {
                const members = found.filter((example) => example.topic === topic)
                if (members.length === 0) return null
                return (
                  // biome-ignore lint/a11y/useSemanticElements: a fieldset may not be in a listbox
                  <div
                    key={topic}
                    role="group"
                    aria-labelledby={`${list} ${topic}`}
                    className="mb-2"
                  >
                    <div
                      id={`${list} ${topic}`}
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
                        aria-selected={example === chosen}
                        tabIndex={-1}
                        className={`scroll-mt-7 rounded-lg px-3 py-1.5 text-[13px] ${example === chosen ? 'bg-accent-soft font-medium text-accent' : 'hover:bg-hover'}`}
                        onClick={() => setWanted(example.id)}
                        onDoubleClick={() => open(example, false)}
                        onKeyDown={onKeyDown}
                        data-testid="example"
                        data-example={example.id}
                      >
                        {example.title}
                      </div>
                    ))}
                  </div>
                )
              })}
              {found.length === 0 && (
                <p className="p-3 text-[13px] text-muted">
                  No examples match “{text}”. Try a kind like “Job” or a field like “affinity”.
                </p>
              )}
            </div>
            {chosen && <PreviewPane example={chosen} onOpen={(applies) => open(chosen, applies)} />}
          </div>
        </Dialog>
      </Modal>
    </ModalOverlay>
  )
}

interface PaneProps {
  readonly example: Example
  onOpen(applies: boolean): void
}

function PreviewPane({ example, onOpen }: PaneProps) {
  return (
    <div className="flex min-w-0 flex-1 flex-col p-5 max-[640px]:hidden">
      <h3 className="text-base font-semibold">{example.title}</h3>
      <p
        className="mt-1 mb-3 flex items-start gap-2 text-[13px] text-muted"
        data-testid="example-watch"
      >
        <Eye size={15} aria-hidden className="mt-0.5 shrink-0" />
        {example.watch}
      </p>
      <section
        // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, so keys must reach it
        tabIndex={0}
        aria-label={`Manifest: ${example.title}`}
        className="min-h-0 flex-1 overflow-auto rounded-lg border border-line bg-page p-3 font-mono text-xs/[18px] whitespace-pre"
      >
        <YamlText text={example.yaml} />
      </section>
      <div className="mt-4 flex items-center justify-end gap-2">
        <span className="mr-auto text-xs text-muted">
          Enter to open, Ctrl/Cmd + Enter to also apply
        </span>
        <button
          type="button"
          className="btn h-8"
          onClick={() => onOpen(false)}
          data-testid="open-example"
        >
          Open
        </button>
        <button
          type="button"
          className="btn btn-primary h-8"
          onClick={() => onOpen(true)}
          data-testid="apply-example"
        >
          Open and apply
        </button>
      </div>
    </div>
  )
}

const wordsOf = (text: string): readonly string[] =>
  text
    .toLowerCase()
    .split(/\s+/)
    .filter((word) => word !== '')

/**
 * Returns the examples whose id, title, topic or hint contain every search word. If none do,
 * searches their YAML instead.
 */
function search(text: string): readonly Example[] {
  const words = wordsOf(text)
  const ordered = topics.flatMap((topic) => examples.filter((example) => example.topic === topic))
  const having = (read: (example: Example) => string) =>
    ordered.filter((example) => {
      const all = read(example).toLowerCase()
      return words.every((word) => all.includes(word))
    })
  const about = having(({ id, title, topic, watch }) => `${id} ${title} ${topic} ${watch}`)
  return about.length > 0 ? about : having(({ yaml }) => yaml)
}

/**
 * Returns the example to preselect: the first with a search word in its id or title, otherwise the
 * first result.
 */
function bestOf(found: readonly Example[], text: string): Example | undefined {
  const words = wordsOf(text)
  const named = found.find(({ id, title }) => {
    const all = `${id} ${title}`.toLowerCase()
    return words.some((word) => all.includes(word))
  })
  return named ?? found[0]
}
