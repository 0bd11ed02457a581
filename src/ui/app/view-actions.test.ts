import { expect, it } from 'vitest'
import { usePresenter } from '../base/presenter-mode'
import { useView } from '../session/view-settings'
import { toggleManifest } from './view-actions'

it('exits presenter mode and shows the manifest when the manifest is toggled', () => {
  useView.setState({ editorOpen: true })
  usePresenter.setState({ on: true })
  toggleManifest()
  expect([usePresenter.getState().on, useView.getState().editorOpen]).toEqual([false, true])
  toggleManifest()
  expect(useView.getState().editorOpen).toBe(false)
})
