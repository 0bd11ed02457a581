// A student works in two browser tabs, under random faults. Each piece of work has a unique mark.
import { expect, vi } from 'vitest'
import { type Random, randomStream } from '#engine/sim/random'
import { LocksFixture } from '../../ui/session/runs/locks-fixture'
import { pick } from '../swarm/faults'
import { FaultyBrowser } from './faulty-browser'
import type { EditCommand } from './student-editing'
import { StudentTab } from './student-tab'

const ACTION_COUNT = 60
const COMMANDS: readonly EditCommand[] = ['append', 'replace', 'mv', 'rm']

class StudentSwarm {
  readonly #browser = new FaultyBrowser()
  readonly #random: Random
  readonly #tabs = [new StudentTab(), new StudentTab()]
  /** The model: the marks of all work that a page has saved without a warning since the last erasure. */
  readonly #saved = new Set<string>()
  /** The tabs whose stored run the browser has erased, and which haven't reported that yet. */
  readonly #erased = new Set<StudentTab>()
  /** The workshop in whose file each edit was made, by mark. */
  readonly #edits = new Map<string, string | undefined>()
  #markCount = 0

  constructor(seed: number) {
    this.#random = randomStream(seed, 'student')
    vi.stubGlobal('navigator', { locks: new LocksFixture() })
  }

  async run(log: string[]): Promise<void> {
    try {
      for (const tab of this.#tabs) await tab.load()
      for (let count = 0; count < ACTION_COUNT; count++) {
        const tab = pick(this.#random, this.#tabs)
        const [name, act] = pick(this.#random, Object.entries(this.#actions(tab)))
        log.push(`${name} ${this.#tabs.indexOf(tab)}`)
        tab.focus()
        await act()
        await this.#check(tab)
      }
      this.#browser.writesLeft = Number.POSITIVE_INFINITY
      for (const tab of this.#tabs) {
        expect(await this.#save(tab), 'SW1 saving recovers').toBe(true)
        await this.#check(tab)
      }
    } finally {
      for (const tab of this.#tabs) tab.close()
    }
  }

  #actions(tab: StudentTab): { readonly [name: string]: () => unknown } {
    const [browser, random] = [this.#browser, this.#random]
    const work = {
      type: () => tab.editing.type(this.#markCount++),
      typeUnderCommand: () => tab.editing.typeUnder(pick(random, COMMANDS), this.#markCount++),
      typeInExample: () => tab.editing.typeInExample(this.#markCount++),
      overwriteTab: () =>
        tab.editing.overwriteTab(random.chance(700) ? 'mv' : 'cp', this.#markCount++),
      addOrUndo: () => tab.editing[random.chance(400) ? 'add' : 'undoAddition'](this.#markCount++),
      typeInDetails: () => tab.editing.typeInDetails(this.#markCount++),
      openStepOrGoBack: () => tab.openStepOrGoBack(this.#markCount++),
      closeOrReopen: () => (random.chance(500) ? tab.editing.closeTab() : tab.editing.reopenTab()),
      sendInput: () => tab.sendInput(this.#markCount++),
      earnStep: () => tab.earnStep(this.#markCount++),
      editWorkshopFile: () => {
        this.#edits.set(`edit#${this.#markCount}`, tab.workshop)
        return tab.editWorkshopFile(this.#markCount++)
      },
    }
    return {
      ...work,
      stepOrLeaveExample: () =>
        random.chance(500)
          ? tab.editing.stepExample(this.#markCount++)
          : tab.editing.leaveExample(),
      closeLargeFile: () => random.chance(100) && tab.editing.closeLargeFile(),
      save: () => this.#save(tab),
      saveAtOnce: () => tab.save(),
      startWorkshop: async () => {
        if (await this.#save(tab)) await tab.startWorkshop(this.#markCount++, random.chance(500))
      },
      runCommand: () => tab.printWorkshopFile(),
      closeAndContinue: () => this.#closeAndContinue(tab),
      addRuns: () => browser.writesLeft > 0 && tab.addRuns(),
      fillOrFree: () => {
        browser.writesLeft = random.chance(400) ? 0 : Number.POSITIVE_INFINITY
      },
      eraseOrCrash: async () => {
        if (random.chance(400)) return this.#erase()
        browser.writesLeft = random.below(4)
        await pick(random, Object.values(work))()
        await tab.save()
        await browser.idle()
        browser.writesLeft = Number.POSITIVE_INFINITY
        if (tab.reportsLoss) this.#erased.delete(tab)
        await tab.load()
      },
    }
  }

  /** The student continues in a new browser tab, or in the one that has been open all along. */
  async #closeAndContinue(closed: StudentTab): Promise<void> {
    const { workshop } = closed
    if (!workshop || !(await this.#save(closed))) return
    await closed.reopen()
    const tab = pick(this.#random, this.#tabs)
    if (!(await this.#save(tab)) || !(await tab.continueWorkshop(workshop))) return
    const printed = await tab.printWorkshopFile()
    const edits = [...this.#saved].filter((mark) => this.#edits.get(mark) === workshop)
    expect(
      edits.filter((mark) => !printed.includes(mark)),
      "SW8 an edit has left the workshop's file",
    ).toEqual([])
  }

  async #erase(): Promise<void> {
    for (const tab of this.#tabs) if (await tab.isRunStored()) this.#erased.add(tab)
    this.#browser.erase()
    this.#saved.clear()
    for (const tab of this.#tabs) tab.editing.forgetClosedTabs()
  }

  /** Returns whether the page shows no warning. */
  async #save(tab: StudentTab): Promise<boolean> {
    tab.focus()
    vi.setSystemTime(Date.now() + 3000)
    await tab.save()
    if (this.#erased.delete(tab)) expect(tab.reportsLoss, 'SW2 the erasure is reported').toBe(true)
    if (tab.hasWarning) return false
    tab.editing.erasedMarks = []
    for (const mark of tab.marks) this.#saved.add(mark)
    return true
  }

  async #check(tab: StudentTab): Promise<void> {
    await this.#browser.idle()
    const stored = await tab.readStoredMarks()
    expect(
      [...this.#saved].filter((mark) => !stored.has(mark)),
      'SW1 SW3 SW6 saved work is gone',
    ).toEqual([])
  }
}

export const runStudentSwarm = (seed: number, log: string[]): Promise<void> =>
  new StudentSwarm(seed).run(log)
