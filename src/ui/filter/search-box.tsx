import { ListFilter, Search } from 'lucide-react'
import { type KeyboardEvent, useEffect, useId, useMemo, useRef, useState } from 'react'
import { goTo } from '../commands/go-to'
import { usePage, useSession } from '../session/owners/contexts'
import { filterStore } from '../session/view/filter-state'
import { viewStore } from '../session/view/view-settings'
import { type SearchResult, searchByName } from './search'
import { openSearch, searchToolsStore } from './search-tools'

/**
 * The search box above the stage, which finds machines and objects by name. Arrow keys and Enter go
 * to a result; the last option filters the stage by the search text.
 */
export function SearchBox() {
  const page = usePage()
  const session = useSession()
  const showSystem = viewStore.use(({ showSystem }) => showSystem)
  const setFilter = filterStore.use((state) => state.set)
  const [text, setText] = useState('')
  const [open, setOpen] = useState(false)
  const [activeIndex, setActiveIndex] = useState(0)
  const listId = useId()
  const input = useRef<HTMLInputElement>(null)
  const isSearching = searchToolsStore.use((state) => state.isSearching)
  useEffect(() => {
    if (!isSearching || document.activeElement === input.current) return
    input.current?.focus()
    input.current?.select()
  }, [isSearching])
  const { found, more } = useMemo(
    () => (open ? searchByName(session, text, showSystem) : { found: [], more: 0 }),
    [open, session, text, showSystem],
  )
  const isListVisible = open && text.trim() !== ''
  const filterOptionIndex = found.length
  const close = () => {
    setOpen(false)
    setActiveIndex(0)
  }
  const choose = (index: number) => {
    const result = found[index]
    if (result) goTo(page, result.subject)
    else setFilter({ text: text.trim() })
    setText('')
    close()
    input.current?.blur()
  }
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'ArrowDown')
      setActiveIndex((before) => (before + 1) % (filterOptionIndex + 1))
    else if (event.key === 'ArrowUp')
      setActiveIndex((before) => (before + filterOptionIndex) % (filterOptionIndex + 1))
    else if (event.key === 'Enter' && isListVisible) choose(activeIndex)
    else if (event.key === 'Escape') {
      if (text === '') input.current?.blur()
      setText('')
      close()
    } else return
    event.preventDefault()
    event.stopPropagation()
  }
  return (
    <div className="search-box">
      <Search size={14} aria-hidden className="pointer-events-none absolute left-2 text-muted" />
      <input
        className="field"
        ref={input}
        type="text"
        role="combobox"
        aria-expanded={isListVisible}
        aria-controls={listId}
        aria-autocomplete="list"
        aria-activedescendant={isListVisible ? `${listId}-${activeIndex}` : undefined}
        aria-label="Search by name"
        placeholder="Search"
        title="Search machines, workloads, Services and pods by name (/)"
        autoComplete="off"
        spellCheck={false}
        value={text}
        data-testid="search"
        onChange={(event) => {
          setText(event.target.value)
          setActiveIndex(0)
          setOpen(true)
        }}
        onFocus={() => {
          setOpen(true)
          openSearch(session)
        }}
        onBlur={() => {
          close()
          searchToolsStore(session).setState({ isSearching: false })
        }}
        onKeyDown={onKeyDown}
      />
      <kbd aria-hidden>/</kbd>
      {isListVisible && (
        <div
          id={listId}
          role="listbox"
          aria-label="Found"
          className="search-list floating"
          data-testid="found-list"
        >
          {found.map((result, index) => (
            <Option
              key={`${result.kind} ${result.subject.key}`}
              id={`${listId}-${index}`}
              active={activeIndex === index}
              onChoose={() => choose(index)}
            >
              <ResultRow result={result} />
            </Option>
          ))}
          {more > 0 && <p className="px-2.5 py-1 text-xs text-muted">{more} more</p>}
          {filterOptionIndex === 0 && (
            <p className="px-2.5 py-1.5 text-[13px] text-muted">No results</p>
          )}
          <Option
            id={`${listId}-${filterOptionIndex}`}
            active={activeIndex === filterOptionIndex}
            onChoose={() => choose(filterOptionIndex)}
          >
            <ListFilter size={14} aria-hidden className="shrink-0 text-muted" />
            <span className="truncate">
              Show only names that contain <b className="font-semibold">{text.trim()}</b>
            </span>
          </Option>
        </div>
      )}
    </div>
  )
}

function ResultRow({ result }: { readonly result: SearchResult }) {
  return (
    <>
      <span className="truncate font-medium">{result.name}</span>
      <span className="ml-auto shrink-0 pl-3 text-xs text-muted">
        {result.namespace && `${result.namespace} · `}
        {result.kind}
      </span>
    </>
  )
}

interface OptionProps {
  readonly id: string
  readonly active: boolean
  readonly children: React.ReactNode
  onChoose(): void
}

function Option({ id, active, children, onChoose }: OptionProps) {
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: in a combobox, the input handles the keyboard
    <div
      id={id}
      role="option"
      aria-selected={active}
      tabIndex={-1}
      className="option search-option"
      data-testid="found"
      // Keep the focus in the input, because a blur would close the list before the click.
      onMouseDown={(event) => event.preventDefault()}
      onClick={onChoose}
    >
      {children}
    </div>
  )
}
