import { runStore } from '../owners/stores'

interface Task {
  /** The task or note that the author of a shared link left for its readers. Empty if there is none. */
  readonly note: string
  /** A button beside the note. Undefined if there is none. */
  readonly action?: { readonly label: string; run(): void }
}

export const taskStore = runStore<Task>((_set, _get, { start }) => ({ note: start.note ?? '' }))
