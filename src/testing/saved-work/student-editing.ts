// What a student does to files during one page load: in the editor, by commands, and in examples.
import { expect } from 'vitest'
import type { LabCommand } from '../../lab/commands/commands'
import type { Tab } from '../../ui/editor/tabs/tab-storage'
import type { Page } from '../../ui/session/owners/page'
import { pageFixture } from '../../ui/session/owners/session-fixture'
import type { PageCode } from './page-code'

export const marksIn = (value: unknown): string[] =>
  JSON.stringify(value).match(/[a-z]+#\d+/g) ?? []

export type FileCommand = 'append' | 'replace' | 'mv' | 'rm'

export class StudentEditing {
  /** The marks of the text that was typed or written. */
  marks: string[] = []
  readonly #code: PageCode
  readonly #page: Page
  #example: Page | undefined
  /** The example's marks that the browser has erased, until the page notices that. */
  erasedMarks: string[] = []

  constructor(code: PageCode, page: Page) {
    this.#code = code
    this.#page = page
  }

  type(mark: number, tab = this.#editorOf(this.#page).tabs[0]!, page = this.#page): void {
    this.#editorOf(page).edit(tab.id, { text: `${tab.text} text#${mark}` })
    this.#editorOf(page).persist(tab.id)
    this.marks.push(`text#${mark}`)
  }

  /** Runs a command on a tab's file, and types in that tab meanwhile. */
  async typeUnder(command: FileCommand, mark: number): Promise<void> {
    const session = this.#page.run.present
    const files = new this.#code.SharedFiles(session)
    await files.pushTabs()
    const tab = this.#ownTab()
    if (!tab) return
    this.type(mark, tab)
    await session.engine.lab.command(effectsOf(command, tab, mark))
    await this.#code.pullerOf(session).pull?.()
    const { tabs } = this.#editorOf(this.#page)
    const now = tabs.find(({ id }) => id === tab.id)
    if (command === 'mv' || command === 'rm')
      expect(now?.name, 'SW11 the tab follows its file').not.toBe(tab.name)
    else expect(now?.text, "SW11 the tab has the command's change").toContain(`file#${mark}`)
  }

  closeTab(): void {
    const tab = this.#ownTab()
    if (tab) this.#editorOf(this.#page).close(tab.id)
  }

  reopenTab(): void {
    const closed = this.#code.latestClosedTab(this.#page)
    if (closed) this.#editorOf(this.#example ?? this.#page).reopen(closed)
  }

  /** Plays an example unless one is open, and edits its file. */
  typeInExample(mark: number): void {
    if (!this.#example) {
      this.#example = pageFixture({ home: this.#page })
      this.#code.keepEdits(this.#example)
      this.stepExample(mark)
    }
    this.type(mark, this.#code.findTab(this.#example, 'app.yaml'), this.#example)
  }

  stepExample(step: number): void {
    if (this.#example) this.#code.provideVersion(this.#example, 'app.yaml', `step: ${step}`)
  }

  leaveExample(): void {
    this.#example?.close()
    this.#example = undefined
    this.marks = this.marks.filter((mark) => !this.erasedMarks.includes(mark))
  }

  /** An erasure takes the closed tabs with it. */
  forgetClosedTabs(): void {
    this.erasedMarks = this.#example ? marksIn(this.#editorOf(this.#example).tabs) : []
    const open = [...marksIn(this.#editorOf(this.#page).tabs), ...this.erasedMarks]
    this.marks = this.marks.filter((mark) => open.includes(mark))
  }

  #editorOf(page: Page) {
    return this.#code.tabsStore(page).getState()
  }

  /** A file with text that isn't the workshop's. Undefined if there is none. */
  #ownTab(): Tab | undefined {
    const own = this.#page.editor.files().find(({ name, text }) => text && !name.includes('/'))
    return own && this.#code.findTab(this.#page, own.name)
  }
}

function effectsOf(command: FileCommand, { name, text }: Tab, mark: number): LabCommand[] {
  const remove = { type: 'typeLine', session: '', line: `rm ${name}` } as const
  const write = (path: string, text: string) => ({ type: 'writeFile', path, text }) as const
  return {
    append: [write(name, `${text}\nfile#${mark}`)],
    replace: [write(name, `${text} file#${mark}`)],
    mv: [write(`moved-${mark}.yaml`, text), remove],
    rm: [remove],
  }[command]
}
