import { beforeEach, describe, expect, it, vi } from 'vitest'
import { usePresenter } from '../base/presenter-mode'
import { endSession } from '../base/stores'
import { requestEditorAction } from '../editor/editor-commands'
import { useStory } from '../session/story-state'
import { useUi } from '../session/ui-state'
import { useView } from '../session/view-settings'
import { isPanelShown, toggleConnectionTest, toggleManifest, toggleTerminal } from './panels'

const shown = () =>
  (['manifest', 'follow', 'terminal', 'inspector'] as const).filter((panel) => isPanelShown(panel))
const follow = () => useStory.getState().follow({ type: 'step', id: 1 })
const inspect = () => useUi.getState().select({ kind: 'machine', key: 'worker-1' })

beforeEach(() => {
  vi.stubGlobal('document', { activeElement: null })
  endSession()
  useStory.getState().close()
  useView.setState({ editorOpen: true })
})

describe('in the normal view', () => {
  beforeEach(() => usePresenter.setState({ on: false }))

  it('shows a new story in front of the manifest, and the inspector beside it', () => {
    follow()
    inspect()
    expect(shown()).toEqual(['follow', 'inspector'])
    toggleManifest()
    expect(shown()).toEqual(['manifest', 'inspector'])
    toggleManifest()
    expect(shown()).toEqual(['follow', 'inspector'])
  })
})

describe('in presenter mode', () => {
  beforeEach(() => usePresenter.setState({ on: true }))

  it('shows and applies the manifest without leaving the mode', () => {
    expect(shown()).toEqual([])
    toggleManifest()
    expect(shown()).toEqual(['manifest'])
    toggleManifest()
    expect(shown()).toEqual([])
    requestEditorAction('apply')
    expect(shown()).toEqual(['manifest'])
    expect(usePresenter.getState().on).toBe(true)
  })

  it('shows one panel at a time', () => {
    const seen = [toggleManifest, toggleTerminal, toggleConnectionTest, toggleTerminal].map(
      (toggle) => {
        toggle()
        return shown()
      },
    )
    expect(seen).toEqual([['manifest'], ['terminal'], ['inspector'], ['terminal']])
    toggleTerminal()
    expect(shown()).toEqual([])
  })

  it('returns to the story when the inspector closes', () => {
    follow()
    inspect()
    expect(shown()).toEqual(['inspector'])
    useUi.getState().select(undefined)
    expect(shown()).toEqual(['follow'])
  })

  it('leaves the manifest of the normal view open', () => {
    toggleManifest()
    toggleManifest()
    usePresenter.setState({ on: false })
    expect(shown()).toEqual(['manifest'])
  })
})
