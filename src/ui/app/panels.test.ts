import { beforeEach, describe, expect, it, vi } from 'vitest'
import { openConnectionTest } from '../commands/connection-test'
import { requestEditorAction } from '../editor/editor-commands'
import type { Page } from '../session/owners/page'
import { pageFixture } from '../session/owners/session-fixture'
import { storyStore } from '../session/teaching/story-state'
import { presenterStore } from '../session/view/presenter-mode'
import { select, showDetails } from '../session/view/ui-state'
import { viewStore } from '../session/view/view-settings'
import { isPanelShown, toggleManifest, toggleTerminal } from './panels'

let page: Page
beforeEach(() => {
  page = pageFixture()
})

const shown = () =>
  (['manifest', 'follow', 'terminal', 'inspector', 'connection'] as const).filter((panel) =>
    isPanelShown(page, panel),
  )
const follow = () => storyStore(page).getState().explain({ type: 'step', id: 1 })
const inspect = () => select(page, { kind: 'machine', key: 'worker-1' })

beforeEach(() => {
  vi.stubGlobal('document', { activeElement: null })

  storyStore(page).getState().close()
  viewStore(page).setState({ editorOpen: true })
})

describe('in the normal view', () => {
  beforeEach(() => presenterStore(page).setState({ on: false }))

  it('shows the latest tab, and the one before it when that closes', () => {
    follow()
    inspect()
    expect(shown()).toEqual(['inspector'])
    toggleManifest(page)
    expect(shown()).toEqual(['manifest'])
    toggleManifest(page)
    expect(shown()).toEqual(['inspector'])
  })

  it('opens a closed side panel only when the user asks for Details', () => {
    toggleManifest(page)
    inspect()
    expect(shown()).toEqual([])
    showDetails(page, { kind: 'machine', key: 'worker-1' })
    expect(shown()).toEqual(['inspector'])
    select(page, undefined)
    inspect()
    expect(shown()).toEqual([])
  })

  it('keeps the manifest in front in a wide window, which has Details below it', () => {
    vi.stubGlobal('innerWidth', 1600)
    inspect()
    expect(shown()).toEqual(['manifest'])
    vi.stubGlobal('innerWidth', undefined)
  })
})

describe('in presenter mode', () => {
  beforeEach(() => presenterStore(page).setState({ on: true }))

  it('shows and applies the manifest without leaving the mode', () => {
    expect(shown()).toEqual([])
    toggleManifest(page)
    expect(shown()).toEqual(['manifest'])
    toggleManifest(page)
    expect(shown()).toEqual([])
    requestEditorAction(page, 'apply')
    expect(shown()).toEqual(['manifest'])
    expect(presenterStore(page).getState().on).toBe(true)
  })

  it('shows one panel at a time', () => {
    const seen = [
      () => toggleManifest(page),
      () => toggleTerminal(page),
      () => openConnectionTest(page.shown),
      () => toggleTerminal(page),
    ].map((toggle) => {
      toggle()
      return shown()
    })
    expect(seen).toEqual([['manifest'], ['terminal'], ['connection'], ['terminal']])
    toggleTerminal(page)
    expect(shown()).toEqual([])
  })

  it('returns to the story when the inspector closes', () => {
    follow()
    inspect()
    expect(shown()).toEqual(['inspector'])
    select(page, undefined)
    expect(shown()).toEqual(['follow'])
  })

  it('leaves the manifest of the normal view open', () => {
    toggleManifest(page)
    toggleManifest(page)
    presenterStore(page).setState({ on: false })
    expect(shown()).toEqual(['manifest'])
  })
})
