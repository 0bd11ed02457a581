import { sessionStore } from '../owners/stores'

/** The user's filter criteria. An empty criterion matches everything. */
export interface FilterValues {
  /** The namespaces to show. Empty matches every namespace. */
  readonly namespaces: readonly string[]
  /** A label selector in kubectl's syntax: `app=web,tier!=db`. */
  readonly label: string
  /**
   * The kinds to show. A pod matches both `Pod` and the kind of its workload. Empty matches every
   * kind.
   */
  readonly kinds: readonly string[]
  /** The pod states to show, by the page's names for them. Empty matches every state. */
  readonly states: readonly string[]
  /** A case-insensitive substring of the object's name. */
  readonly text: string
}

interface FilterState extends FilterValues {
  set(changes: Partial<FilterValues>): void
  clear(): void
}

export const emptyFilter: FilterValues = {
  namespaces: [],
  label: '',
  kinds: [],
  states: [],
  text: '',
}

/** The filter that all arrangements share. Each session starts with an empty one. */
export const filterStore = sessionStore<FilterState>((set) => ({
  ...emptyFilter,
  set: (changes) => set(changes),
  clear: () => set(emptyFilter),
}))

/** Whether any filter criterion is set. */
export function isFiltering(filter: FilterValues): boolean {
  const { namespaces, label, kinds, states, text } = filter
  const lists = namespaces.length + kinds.length + states.length
  return lists > 0 || label.trim() !== '' || text.trim() !== ''
}
