// What a student does to files during one page load: in the editor and Details, by commands,
// in examples and in a lesson's step.
import { expect } from 'vitest'
import type { LabCommand } from '#engine/lab/commands/commands'
import type { TextChange } from '#engine/std/merge-edits'
import type { Tab } from '../../ui/editor/tabs/tab-storage'
import type { TabsSnapshot } from '../../ui/session/owners/features'
import type { Page } from '../../ui/session/owners/page'
import { pageFixture } from '../../ui/session/owners/session-fixture'
import type { PageCode } from './page-code'

export const marksIn = (value: unknown): string[] =>
  JSON.stringify(value).match(/[a-z]+#\d+/g) ?? []

export type EditCommand = 'append' | 'replace' | 'mv' | 'rm'

const LARGE_NAME = 'large.txt'

export class StudentEditing {
  /** The marks of the text that was typed or written. */
  marks: string[] = []
  readonly #code: PageCode
  readonly #page: Page
  #example: Page | undefined
  #addition: { readonly tabId: string; readonly change: TextChange } | undefined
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
  async typeUnder(command: EditCommand, mark: number): Promise<void> {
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

  /** Runs `mv` or `cp` from one tab's file to another's. */
  async overwriteTab(command: 'mv' | 'cp', mark: number): Promise<void> {
    const session = this.#page.run.present
    const source = this.#ownTab()
    if (!source) return
    if (!this.#ownTab(1)) this.#editorOf(this.#page).open(`other-${mark}.yaml`, 'other')
    const target = this.#ownTab(1)
    if (!target) return
    this.type(mark, target)
    await new this.#code.SharedFiles(session).pushTabs()
    const { name, text } = this.#code.tabWithId(this.#page, source.id) ?? source
    const removal = command === 'mv' ? effectsOf('rm', source, mark) : []
    await session.engine.lab.command([{ type: 'writeFile', path: target.name, text }, ...removal])
    await this.#code.pullerOf(session).pull?.()
    const now = this.#code.findTab(this.#page, target.name)
    expect(now?.text, `SW11 the tab has the text of ${name}`).toBe(text)
  }

  /** Adds a document at a tab's end, where later typing changes its last line. */
  add(mark: number): void {
    const tab = this.#ownTab()
    if (!tab) return
    const after = `${tab.text}\n---\nkind: Service\nname: added-${mark}\nport: 80`
    const last = after.split('\n').length
    const change = { before: tab.text, after, lines: [{ first: last - 2, last }] }
    this.#addition = { tabId: tab.id, change }
    this.type(mark, { ...tab, text: after })
  }

  /** Pastes a document below the latest addition, and undoes that addition. */
  async undoAddition(mark: number): Promise<void> {
    if (!this.#addition) this.add(mark)
    const tab = this.#addition && this.#code.tabWithId(this.#page, this.#addition.tabId)
    const change = this.#addition?.change
    this.#addition = undefined
    if (!tab || !change) return
    this.type(mark, { ...tab, text: `${tab.text}\n---\nkind: ConfigMap\ndata:` })
    await this.#code.undoAddition(this.#page.run.present, tab.id, change)
    const now = this.#code.tabWithId(this.#page, tab.id)
    expect(now?.text, "SW12 the user's document stays").toContain(`data: text#${mark}`)
  }

  /** The marks of the edits in Details that the current cluster has. */
  get draftMarks(): string[] {
    return marksIn(this.#code.draftsStore(this.#page.run.present).getState().drafts)
  }

  typeInDetails(mark: number): void {
    const session = this.#page.run.present
    this.#code.keepDrafts(session)
    const { drafts, save } = this.#code.draftsStore(session).getState()
    const base = { kind: 'Pod', metadata: { name: 'web' } }
    save('web', { base, text: `${drafts.web?.text ?? ''} text#${mark}` })
    this.marks.push(`text#${mark}`)
  }

  /** Opens a file that is over the closed tabs' limit, and closes it unedited. */
  closeLargeFile(): void {
    const { open, close } = this.#editorOf(this.#page)
    open(LARGE_NAME, '0'.repeat(this.#code.CLOSED_LENGTH_MAX + 1))
    close(this.#editorOf(this.#page).active)
  }

  /** Opens a lesson's step from the search. Its file has the name of a tab, and the student edits it. */
  openStep(mark: number): TabsSnapshot {
    const { editor } = this.#page
    const snapshot = this.#code.takeSnapshot(this.#page)
    const name = this.#ownTab()?.name ?? 'web.yaml'
    editor.closeStarter()
    editor.provideFile(name, `step: ${mark}`)
    this.type(mark, this.#code.findTab(this.#page, name))
    return JSON.parse(JSON.stringify(snapshot))
  }

  goBack(snapshot: TabsSnapshot): void {
    this.#code.restoreSnapshot(this.#page, snapshot)
    const namesOf = (tabs: readonly unknown[]) => tabs.map((tab) => (tab as Tab).name)
    const { tabs } = this.#editorOf(this.#page)
    expect(namesOf(tabs), 'SW13 the tabs are back').toEqual(namesOf(snapshot.tabs))
  }

  closeTab(): void {
    const tab = this.#ownTab()
    if (tab) this.#editorOf(this.#page).close(tab.id)
  }

  reopenTab(): void {
    const closed = this.#code.closedTabs(this.#page, 2).find(({ tab }) => tab.name !== LARGE_NAME)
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

  /** A file with text that isn't the workshop's. Undefined if there are too few. */
  #ownTab(index = 0): Tab | undefined {
    const own = this.#page.editor.files().filter(({ name, text }) => text && !name.includes('/'))
    return own[index] && this.#code.findTab(this.#page, own[index].name)
  }
}

function effectsOf(command: EditCommand, { name, text }: Tab, mark: number): LabCommand[] {
  const remove = { type: 'typeLine', session: '', line: `rm ${name}` } as const
  const write = (path: string, text: string) => ({ type: 'writeFile', path, text }) as const
  return {
    append: [write(name, `${text}\nfile#${mark}`)],
    replace: [write(name, `${text} file#${mark}`)],
    mv: [write(`moved-${mark}.yaml`, text), remove],
    rm: [remove],
  }[command]
}
