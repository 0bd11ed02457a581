import type { GapRecorder } from '../../../../../std/gap'
import type { UserFiles } from '../../../../files/file-system'
import { defaultSettings, type ViSettings } from './settings'
import { type Rows, TextBuffer } from './text-buffer'

interface Register {
  readonly text: string
  readonly isLinewise: boolean
  readonly isBlock?: boolean
}

/** The state that vi's keys and its ex commands share. */
export class ViSession {
  readonly text: TextBuffer
  readonly files: Pick<UserFiles, 'read' | 'write'>
  readonly recorder: GapRecorder
  readonly settings: ViSettings = { ...defaultSettings }
  /** The path of the file being edited. Undefined if the buffer has no file name yet. */
  path: string | undefined
  /** The unnamed register: the text that was last deleted or yanked. */
  register: Register = { text: '', isLinewise: false }
  lastSearch = { pattern: '', isForward: true }
  /** The rows of the last visual selection, `'<,'>`. Undefined before the first. */
  selectedRows: Rows | undefined
  /** A message that replaces the status line until the next keystroke. */
  message = ''
  /** Undefined until the user quits. */
  exitCode: number | undefined

  constructor(content: string, files: ViSession['files'], recorder: GapRecorder) {
    this.text = new TextBuffer(content)
    this.files = files
    this.recorder = recorder
  }
}
